import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readScores } from '../class/testing/fake-class.ts';
import { sandboxForTests } from '../isolate/testing/sandbox-for-tests.ts';
import { copyTask } from '../testing/copy-task.ts';
import { scratchFolder } from '../testing/scratch.ts';
import { emptyWorkbook } from '../testing/workbook.ts';
import { gradeIn } from './testing/grade-in.ts';

const book = emptyWorkbook();
const { grade } = gradeIn(book);
copyTask(book, 'task-03-commitment', /^finds the highest|^commits nothing of an earlier term/);
const reference = readFileSync(join(book.root, 'solutions/task-03-commitment/commitment.ts'), 'utf8');
const sandbox = await sandboxForTests(book.toolkit.host);

test('an instructor checks the references', async () => {
  const { code, out } = await grade('all', '--reference');
  expect(out).toMatch(/^task-03 Commitment \(reference\) +2 of 2 tests, 3 of 3 points\n/);
  expect(code).toBe(0);
});

test.runIf(sandbox)('an instructor grades a class', async () => {
  const [submissions, results] = [scratchFolder(), scratchFolder()];
  writeFileSync(join(submissions, 'ada-commitment.ts'), reference);
  writeFileSync(
    join(submissions, 'bob-commitment.ts'),
    reference.replace('termAt(quorumIndex) !== currentTerm', 'false'),
  );
  expect(await grade('class', submissions, '--out', results)).toMatchObject({ code: 0 });
  expect(readScores(results).map(({ points }) => points)).toEqual(['3', '1']);
});
