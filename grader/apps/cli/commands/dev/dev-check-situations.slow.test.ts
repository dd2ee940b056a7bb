import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { emptyWorkbook } from '../../../../testing/workbook.ts';
import { gradeIn } from '../../../../testing/cli/grade-in.ts';

const book = emptyWorkbook();
const { grade } = gradeIn(book);

test('fails if an accepted design passes a scenario without reaching its situation', async () => {
  await grade('dev', 'new', 'one', '--number', '41', '--part', 'commitment');
  const [hidden, solution] = ['tasks/task-41-one/hidden', 'solutions/task-41-one'];
  const read = (path: string): string => readFileSync(join(book.root, path), 'utf8');
  const scaffold = read(`${solution}/one.ts`);
  const design = (commitIndex: number): string =>
    `${scaffold}\nexport const quorumMatch = () => 0;\nexport const nextCommitIndex = () => ${commitIndex};\n`;
  book.write(`${solution}/one.ts`, design(1));
  book.write(`${solution}/accepted/idle.ts`, design(0));
  book.write(`${hidden}/extra.json`, '[{ "name": "added", "points": 1, "source": "Raft" }]');
  book.write(
    `${hidden}/extra.test.ts`,
    `import { allHoldEntry1, simulate, stepsWithin, test, wait } from '#harness/suite';
    const scenario = {
      ...allHoldEntry1(['S1', 'S2', 'S3']),
      name: 'calm',
      script: [...stepsWithin(1000).elect('S1', 2), wait(200)],
      situations: [{ text: 'S1 committed', isReached: (events) => events.some((event) => event.after?.commitIndex > 0) }],
    };
    test('added', () => simulate({ scenario, checkers: ['ES'], seeds: 1 }));`,
  );
  const { code, out } = await grade('dev', 'check', 'one', '--brief', '--json');
  expect(out.match(/test “added”.*? passes without reaching “.*?”/g)).toEqual([
    'test “added”, with idle: the scenario “calm” passes without reaching “S1 committed”',
  ]);
  expect(code).toBe(1);
});
