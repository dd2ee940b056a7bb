import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { copyTask } from '../../../testing/copy-task.ts';
import { emptyWorkbook } from '../../../testing/workbook.ts';
import { gradeIn } from '../../../testing/cli/grade-in.ts';

const task = 'task-03-commitment';
const file = `tasks/${task}/commitment.ts`;
const book = emptyWorkbook();
const { grade, start, finish } = gradeIn(book);
copyTask(book, task);
const reference = readFileSync(join(book.root, 'solutions', task, 'commitment.ts'), 'utf8');
const learnerCode = reference.replace('termAt(quorumIndex) !== currentTerm', 'termAt(quorumIndex) != currentTerm');
book.write(file, learnerCode);

const saveBestScore = (best: number): void =>
  book.write('.grade/progress.json', JSON.stringify({ version: 1, tasks: { [task]: { best, last: 0 } } }));

test('hides the solution below full points unless --reveal is given', async () => {
  const ungraded = await grade('solution', '3');
  expect(ungraded).toMatchObject({ code: 1, err: '' });
  expect(ungraded.out).toContain('your best is 0 of 20 points');
  expect(ungraded.out).not.toContain('export function');
  saveBestScore(19);
  const { code, out } = await grade('solution', 'commitment');
  expect(code).toBe(1);
  expect(out.replaceAll('\n', ' ')).toContain(
    'npx grade hint task-03. To see it anyway: npx grade solution task-03 --reveal',
  );
  expect((await grade('solution', '3', '--reveal')).out).toContain('export function nextCommitIndex');
  expect(JSON.parse((await grade('solution', '3', '--json')).out)).toMatchObject({ exitCode: 1 });
});

test("prints each function of the reference once, below the learner's unless that is the same", async () => {
  saveBestScore(20);
  const { code, out, err } = await grade('solution', '3');
  expect({ code, err }).toEqual({ code: 0, err: '' });
  const [, same = '', different = '', ...others] = out.split(/^── .*\n/m);
  expect(others).toEqual([]);
  expect(same).toMatch(/^Yours, at line \d+, has the same code:\n {2}export function quorumMatch/);
  expect(different).toMatch(/^Yours, at line \d+:\n[^]* != currentTerm[^]*\nIn the reference:\n[^]* !== currentTerm/);
  expect(out.match(/export function quorumMatch/g)).toHaveLength(1);
  expect(out).not.toMatch(/^ *import /m);
  expect(out).toContain(
    '\nOther correct solutions:\n  npx grade solution task-03 --design ascending-scan\n      Both functions scan the log upwards instead of sorting.\n',
  );
});

test('--json lists the other designs with their names, files and commands', async () => {
  const { others } = JSON.parse((await grade('solution', '3', '--json')).out) as { others: unknown[] };
  expect(others[0]).toEqual({
    name: 'ascending-scan',
    file: `solutions/${task}/accepted/ascending-scan.ts`,
    command: 'npx grade solution task-03 --design ascending-scan',
  });
});

test('--diff prints the lines that differ', async () => {
  const { out: compared } = await grade('solution', '3', '--diff');
  expect(compared).toContain('1 line of yours (-) against 1 of the reference (+):');
  expect(compared).toMatch(/\n {2}line (\d+) of yours, line \1 of the reference\n/);
  expect(compared).toMatch(
    /\n {2}- .*termAt\(quorumIndex\) != currentTerm.*\n {2}\+ .*termAt\(quorumIndex\) !== currentTerm/,
  );
  expect(readFileSync(join(book.root, file), 'utf8')).toBe(learnerCode);
});

test('--design shows another design, with paths relative to the working directory', async () => {
  const { out } = await finish(start(['solution', '.', '--design', 'ascending-scan'], join(book.root, 'tasks', task)));
  expect(out).toContain(
    'task-03 Commitment: ascending-scan\n../../solutions/task-03-commitment/accepted/ascending-scan.ts\n',
  );
  expect(out).toContain("\n  npx grade solution task-03\n      The lesson's design.\n");
});

test('the diff escapes control characters and ignores line endings', async () => {
  book.write(file, `// \u001b[2J\n${reference.replaceAll('\n', '\r\n')}`);
  const { out } = await grade('solution', '3', '--diff');
  expect(out).toContain('1 line of yours (-) against 0 of the reference (+):');
  expect(out).toContain('  - // \\u{1b}[2J');
  book.write(file, reference);
  expect((await grade('solution', '3', '--diff')).out).toContain('is identical.');
});

test("shows the solution even if the learner's file is missing", async () => {
  rmSync(join(book.root, file));
  const { code, out } = await grade('solution', '3');
  expect(code).toBe(0);
  expect(out).toContain('You have no file to compare it with');
  expect(JSON.parse((await grade('solution', '3', '--json')).out)).toMatchObject({
    format: 'the-consensus/solution',
    task: 'task-03',
    text: reference,
    own: null,
  });
});

test.each([
  [['solution'], 'No task has been graded yet. Name one task, such as `npx grade solution task-03`.'],
  [['solution', '3', '--design', 'ascending-scn'], 'Did you mean “ascending-scan”?'],
  [['solution', '3', '--desgn', 'x'], 'Did you mean `--design`?'],
  [['solution', '99'], 'There is no task `99`'],
] as const)('%j is a usage error', async (args, message) => {
  const { code, out, err } = await grade(...args);
  expect({ code, out }).toEqual({ code: 2, out: '' });
  expect(err).toContain(message);
});
