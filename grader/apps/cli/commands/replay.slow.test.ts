import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { copyTask } from '../../../testing/copy-task.ts';
import { emptyWorkbook } from '../../../testing/workbook.ts';
import { gradeIn, type CommandOutcome } from '../../../testing/cli/grade-in.ts';

const task = 'task-03-commitment';
const book = emptyWorkbook();
const { grade } = gradeIn(book);
copyTask(book, task, /an older entry/);
const reference = readFileSync(join(book.root, 'solutions', task, 'commitment.ts'), 'utf8');

/** Writes the learner's file: either correct, or committing entries of earlier terms by counting replicas. */
const write = (isCorrect: boolean): void =>
  book.write(
    `tasks/${task}/commitment.ts`,
    isCorrect ? reference : reference.replace('termAt(quorumIndex) !== currentTerm', 'false'),
  );

const figure8 = ['replay', '3', '--test', 'a later leader replaces'];

/** The default replay of the faulty file, shared by several tests. */
let baseline: CommandOutcome;
beforeAll(async () => {
  write(false);
  baseline = await grade(...figure8, '--seed', '2');
});

test('prints the same transcript for the same seed, with or without --isolated', async () => {
  write(false);
  const { code, out, err } = baseline;
  expect({ code, err }).toEqual({ code: 1, err: '' });
  expect(out).toMatch(/\(Raft Fig\. 8d\), seed 2, \d+ events\n/);
  expect(out.split('\n').filter((line) => line.length > 80)).toEqual([]);
  expect((await grade(...figure8, '--seed', '2')).out).toBe(out);
  expect((await grade(...figure8, '--seed', '2', '--isolated', '--unsafe')).out).toBe(out);
  expect((await grade(...figure8, '--seed', '3')).out).not.toBe(out);
});

test('--event shows the lines that ran in that event, or says why there are none', async () => {
  write(false);
  const show = (event: string) => grade(...figure8, '--seed', '2', '--event', event);
  const [, wrong = ''] = /\n▶ +#(\d+) /.exec(baseline.out) ?? [];
  expect((await show(wrong)).out).toMatch(
    new RegExp(`S1 .*#${wrong} [^]*export function nextCommitIndex[^]*returns 2`),
  );
  expect((await show('9999')).out).toMatch(/#9999\b.*--event/);
  expect(await show('0')).toMatchObject({ code: 2, out: '' });
});

test('marks the faulty step and the violating event, with the numbers used in the summary', () => {
  const { out } = baseline;
  const [, wrong, below] = /\n▶ +#(\d+) (.*)/s.exec(out) ?? [];
  expect(below).toMatch(/nextCommitIndex \(line \d+\).* S1\n.*commitIndex \D*2\b/);
  expect(out).toMatch(new RegExp(`event ${wrong}\\b.*▶`));
  const [, broken] = /\n✗ +#(\d+) /.exec(out) ?? [];
  expect(out).toContain(`event ${broken}:`);
});

test('--all adds writes and digests and keeps the event numbers', async () => {
  write(false);
  const all = await grade(...figure8, '--seed', '2', '--all');
  const numbered = (out: string): unknown =>
    Array.from(out.matchAll(/(#\d+) +(\d+ ms) {2}(.{20})/g), ([, ...columns]) => columns);
  expect(numbered(all.out)).toEqual(numbered(baseline.out));
  for (const pattern of [/sha-256\s+[0-9a-f]{64}/, /S1 begins to write/, /S1's disk: term 2/]) {
    expect(all.out).toMatch(pattern);
    expect(baseline.out).not.toMatch(pattern);
  }
});

test('--against reference shows where the runs diverge, and --html draws both', async () => {
  write(false);
  const { out, err } = await grade(...figure8, '--seed', '2', '--against', 'reference', '--html');
  expect(out).toMatch(/your code:\n.*\n(?:.*\n)*? +S1 commitIndex 0 → 2\n[^]*reference:\n/);
  expect(err).toContain('Diagrams: .grade/replay.html');
  const page = readFileSync(join(book.root, '.grade/replay.html'), 'utf8');
  expect(page).toMatch(/class="run">\[\{"name":"Your code",.*"name":"The reference",/);
});

test('--whole prints the run without shrinking it', async () => {
  write(false);
  const events = (out: string): number => Number(/(\d+) events\n/.exec(out)?.[1]);
  const whole = await grade(...figure8, '--seed', '2', '--whole');
  expect(events(whole.out)).toBeGreaterThan(events(baseline.out));
});

test('prints a passing run only with --whole', async () => {
  write(true);
  const quiet = await grade(...figure8, '--seed', '2');
  expect(quiet).toEqual({
    code: 0,
    err: '',
    out: 'With seed 2, nothing fails in 1 test of task-03. --whole shows runs that pass.\n',
  });
  const whole = await grade(...figure8, '--seed', '2', '--whole');
  expect(whole.code).toBe(0);
  expect(whole.out).toMatch(/^✓ does not commit an older entry that a later leader replaces/);
});

test("--reference ignores the learner's file", async () => {
  write(false);
  const whole = await grade(...figure8, '--seed', '2', '--whole', '--reference');
  write(true);
  expect(whole).toEqual(await grade(...figure8, '--seed', '2', '--whole'));
});

test.each([
  [
    ['replay', '3', '--test', 'nothing of the kind'],
    'is named “nothing of the kind”. Use a part of one of these names:\n  ',
  ],
  [['replay', '3', '--test', 'an older entry'], 'Several tests match “an older entry”:\n  '],
  [['replay', '3', '--seed', 'x'], '--seed needs a whole number'],
  [['replay', '99'], 'There is no task `99`'],
])('%j is a usage error', async (args, message) => {
  const { code, err } = await grade(...args);
  expect(code).toBe(2);
  expect(err).toContain(message);
});
