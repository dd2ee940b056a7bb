import { expect, test } from 'vitest';
import type { Failure } from '../../harness/suite/outcome.ts';
import type { TaskResult, TestResult } from '../../results/model.ts';
import { everyOutcome } from '../../testing/every-outcome.ts';
import { plain } from './paint.ts';
import { screenLines } from './screen-lines.ts';
import { taskLines } from './task-lines.ts';
import { taskView } from '../views/view.ts';
import { widthOf } from './wrap.ts';

const options = { root: '/book', width: 80, paint: plain };
const linesOf = (task: TaskResult): readonly string[] => screenLines(taskView(task, options.root), options);

const schedule = Array.from({ length: 14 }, (_, i) => [
  `${String(i * 10).padStart(5)} ms  S1 ──AppendEntries(term ${i}, ${'entry, '.repeat(9)})──▶ S2`,
  `          S2 log [${i}] → [${i + 1}]`,
]).flat();
const rule = {
  id: 'LC',
  name: 'A rule with a name that is as long as only few of them are',
  source: 'Raft §5.4.3, Fig. 3',
};
const run: Failure = {
  summary: `S3 leads without entry 2. ${'It was committed. '.repeat(20)}`,
  rule,
  servers: 3,
  seed: 7,
  events: 14,
  schedule,
};
const failing = (name: string, failure: Failure): TestResult => ({
  name,
  suite: 'cluster',
  source: 'Raft §5.4.2',
  points: 2,
  verdict: 'fail',
  runs: 1,
  events: 1,
  failure,
});

function taskOf(...tests: TestResult[]): TaskResult {
  const cause = {
    function: 'nextCommitIndex',
    line: 22,
    node: 'S1',
    event: 'it is called',
    did: `returns ${'3'.repeat(200)}`,
    should: 'returns 2',
  };
  return {
    task: 'task-03-commitment',
    title: 'Commitment',
    file: 'tasks/task-03-commitment/commitment.ts',
    tests,
    points: 0,
    maxPoints: 20,
    cause,
  };
}

test('fits the report on one screen however many tests fail', () => {
  const names = Array.from({ length: 12 }, (_, i) =>
    failing(`another test that fails, number ${i}`, { ...run, summary: `${i}` }),
  );
  const lines = linesOf(taskOf(failing('keeps what is committed', run), ...names));
  expect(lines.length).toBeLessThanOrEqual(23);
  expect(Math.max(...lines.map(widthOf))).toBeLessThanOrEqual(80);
  expect(lines.join('\n')).toMatch(
    /✗ .*\n[^]*LC[^]*S2 log \[13\] → \[14\][^]*Where it goes wrong: nextCommitIndex, at S1, commitment\.ts:22\n[^]*Also failing: .* more\n[^]*npx grade hint task-03 [^]*npx grade replay task-03 --seed 7 [^]*npx grade task-03 --details +all 13 failing tests in full$/,
  );
});

test('features the shortest run over a table row or a longer run', () => {
  const short = failing('short', { ...run, summary: 'Two votes.', schedule: schedule.slice(0, 4) });
  const row = failing('row', { summary: 'Too many.', got: '2', expected: '1' });
  const lines = linesOf(taskOf(row, failing('long', run), short));
  expect(lines.slice(1, 3)).toEqual(['  ✗ short', '      Two votes.']);
  expect(lines.join('\n')).toContain('Also failing: row; long');
});

test("shows a row's actual and expected values", () => {
  expect(
    linesOf(taskOf(failing('row', { summary: 'Too many.', during: 'of four', got: '2', expected: '1' }))).join('\n'),
  ).toMatch(/Too many\.\n +During: of four\n +Got: 2\n +Expected: 1\n/);
});

test('treats a row with an input trace as a row, with no replay command', () => {
  const text = linesOf(taskOf(failing('row', { summary: 'Too many.', got: '2', schedule }))).join('\n');
  expect(text).toMatch(/Got: 2\n[^]* Events, the last \d+:\n/);
  expect(text).not.toContain('replay');
});

test('names the next function to write and lists no tests when nothing failed', () => {
  const unwritten = (name: string, line: number): TestResult =>
    failing(`of ${name}`, {
      summary: `${name} is not written yet`,
      unwritten: name,
      finding: 'NOT-WRITTEN',
      location: { file: '/book/commitment.ts', line, column: 3 },
    });
  const tests = [unwritten('nextCommitIndex', 30), unwritten('quorumMatch', 12)];
  const render = (...all: TestResult[]): readonly string[] => {
    const { cause: _, ...task } = taskOf(...all);
    return linesOf(task);
  };
  expect(render(...tests).join('\n')).toMatch(
    /^task-03 .*\n\n {2}Not written yet\. Next, write quorumMatch:\n {4}tasks\/task-03-commitment\/commitment\.ts:12 +your file\n.*README\.md +the statement$/,
  );
  const { failure: _, ...rest } = unwritten('quorumMatch', 12);
  const pass: TestResult = { ...rest, verdict: 'pass' };
  expect(render(pass, ...tests)[2]).toBe('  Right so far. Next, write quorumMatch:');
  expect(render(pass)).toHaveLength(1);
  // A real failure is still shown.
  expect(render(failing('row', { summary: 'Too many.' }), ...tests)[1]).toBe('  ✗ row');
});

test('falls back to the detailed report for a task that could not be judged', () => {
  for (const task of everyOutcome.tasks
    .slice(1)
    .filter(({ tests, problem }) => problem || tests.some(({ verdict }) => verdict === 'not-run')))
    expect(linesOf(task)).toEqual(taskLines(task, options));
});
