import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readLastRun } from '../../../learning/progress/last-run.ts';
import { likelyMistakeId } from '../../../grading/results/likely-mistake.ts';
import { copyTask } from '../../../testing/copy-task.ts';
import { emptyWorkbook } from '../../../testing/workbook.ts';
import { gradeIn } from '../../../testing/cli/grade-in.ts';

const task = 'task-03-commitment';
const book = emptyWorkbook();
const { grade, spawnGrade } = gradeIn(book);
copyTask(book, task, /highest index/);
const reference = readFileSync(join(book.root, 'solutions', task, 'commitment.ts'), 'utf8');

test("shows TypeScript's error for a misspelt field with the runtime error it causes, and guesses no mistake", async () => {
  book.write(`tasks/${task}/commitment.ts`, reference.replaceAll('matchIndex', 'matchindex'));
  const { out } = await spawnGrade('3', '--seeds', '1');
  expect(out).toMatch(
    /TypeError[^]*TypeScript says at commitment\.ts:\d+: Property 'matchindex' does not exist[^]*Did you mean\s+'matchIndex'\?/,
  );
  const { result } = await readLastRun(book.root, task);
  expect(likelyMistakeId(result ?? expect.fail('No result was saved.'))).toBeUndefined();
});

test('a type error in code that passes the tests is recorded, and costs no points', async () => {
  book.write(
    `tasks/${task}/commitment.ts`,
    `${reference}\nexport const untidy = (): string => nobody.lenght;\ndeclare const nobody: string[];\n`,
  );
  expect((await grade('3', '--seeds', '1')).code).toBe(0);
  const { result } = await readLastRun(book.root, task);
  expect(result?.typeErrors).toMatchObject([{ message: expect.stringContaining("'lenght'") as unknown }]);
  expect(result?.points).toBe(result?.maxPoints);
});
