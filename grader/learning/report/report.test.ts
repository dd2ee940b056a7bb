import { expect, test } from 'vitest';
import { INCOMPLETE_EXPLORATIONS } from '../../harness/suite/outcome.ts';
import type { RunResult, TaskResult, TestResult } from '../../grading/results/model.ts';
import { escapeText } from '../../base/text/escape.ts';
import { exitCodeOf } from '../../grading/results/exit-code.ts';
import { fakeFailure, type FailureFields } from '../../testing/fake-failure.ts';
import { taskMap } from './terminal/map-lines.ts';
import { plain } from './terminal/layout/paint.ts';
import { runLines } from './terminal/run-lines.ts';
import { taskLines } from './terminal/task-lines.ts';
import { widthOf, wrap } from './terminal/layout/wrap.ts';

const options = { root: '/book', width: 80, paint: plain };

function testResult(name: string, verdict: TestResult['verdict'], failure?: FailureFields): TestResult {
  return {
    name,
    suite: 'unit',
    source: 'Raft §5.4.2',
    points: 2,
    verdict,
    runs: 1,
    events: 1,
    ...(failure && { failure: fakeFailure(failure) }),
  };
}

function taskResult(...tests: TestResult[]): TaskResult {
  const points = tests.filter(({ verdict }) => verdict === 'pass').length * 2;
  const file = 'tasks/task-03-commitment/commitment.ts';
  return { task: 'task-03-commitment', title: 'Commitment', file, tests, points, maxPoints: tests.length * 2 };
}

function runResult(overrides: Partial<RunResult> = {}, ...tests: TestResult[]): RunResult {
  return { firstSeed: 1, seeds: null, tasks: [taskResult(...tests)], ...overrides };
}

const failure: FailureFields = {
  summary: 'Leader Completeness broken.',
  rule: { id: 'LC', name: 'Leader Completeness', source: 'Raft §5.4.3, Fig. 3' },
  got: 'entry 2 missing',
  expected: 'entry 2',
  seed: 7341,
  servers: 5,
  events: 212,
  step: 11,
  schedule: ['S1 ──▶ S3'],
  location: { file: '/book/tasks/task-03-commitment/commitment.ts', line: 12, column: 3 },
};

test('marks a passing test whose search was incomplete', () => {
  const cut = {
    ...testResult('survives every order of events', 'pass'),
    reach: { [INCOMPLETE_EXPLORATIONS]: 1, 'states explored': 9 },
  };
  expect(taskLines(taskResult(cut), options).join('\n')).toContain(
    '✓ survives every order of events (search cut short)',
  );
});

test('shows a repeated failure once, with its replay command', () => {
  const tests = [testResult('good', 'pass'), testResult('one', 'fail', failure), testResult('two', 'fail', failure)];
  expect(taskLines(taskResult(...tests), options).join('\n')).toMatchInlineSnapshot(`
    "task-03 Commitment                                   1 of 3 tests, 2 of 6 points
      ✓ good  Raft §5.4.2
      ✗ one   Raft §5.4.2
          Leader Completeness broken.
          Rule: Leader Completeness (LC), Raft §5.4.3, Fig. 3
          Got:      entry 2 missing
          Expected: entry 2
          At:       tasks/task-03-commitment/commitment.ts:12:3
          5 servers, seed 7341, step 11 of 212 events:
            S1 ──▶ S3
      ✗ two   Raft §5.4.2
          The same as in “one” above.

      Next: open tasks/task-03-commitment/commitment.ts:12:3.
        npx grade hint task-03            a hint, one step at a time
        npx grade replay task-03 --seed 7341 --test "one"
                                          the same run again
        npx grade play task-03 --failure  steer this run yourself
        npx grade debug task-03           debug the step that fails"
  `);
});

test('prints only the shortest of several long runs and gives replay commands for the rest', () => {
  const failureWithSteps = (summary: string, steps: number): FailureFields => ({
    ...failure,
    summary,
    schedule: Array.from({ length: steps }, (_, i) => `${i} ms`.padStart(8) + `  ${summary} ${i}`),
  });
  const tests = [
    testResult('loses an entry', 'fail', failureWithSteps('long', 90)),
    testResult('loses a vote', 'fail', failureWithSteps('short', 60)),
    testResult('loses count', 'fail', failureWithSteps('longer', 91)),
  ];
  const lines = taskLines(taskResult(...tests), { ...options, width: 120 }).join('\n');
  expect(lines).toContain('short 59');
  expect(lines).not.toContain('long 1');
  expect(lines).toContain('212 events\n      Step by step: npx grade replay task-03 --seed 7341 --test "loses an"\n');
  expect(lines).toContain('--test "loses count"');
});

test('abbreviates logs to their terms unless that hides the difference', () => {
  const log = (key: string, ...terms: number[]) => terms.map((term) => ({ command: { key, op: 'get' }, term }));
  const render = (actual: ReturnType<typeof log>, expected: ReturnType<typeof log>): string => {
    const rows = [{ name: 'row', mismatch: { kind: 'state', field: 'log', actual, expected } }];
    return taskLines(taskResult(testResult('one', 'fail', { summary: 'wrong', got: 'a log', rows })), options).join(
      '\n',
    );
  };
  expect(render(log('k', 1, 1), log('k', 1, 1, 12))).toMatch(/Got: +log \[1 1\]\n +Expected: log \[1 1 12\]\n/);
  expect(render(log('k', 1), log('x', 1))).toContain('command: get x');
});

test('shows stubs as unwritten rather than failed', () => {
  const stub: FailureFields = {
    summary: 'quorumMatch is not written yet',
    unwritten: 'quorumMatch',
    finding: 'NOT-WRITTEN',
  };
  const lines = taskLines(taskResult(testResult('one', 'fail', stub), testResult('two', 'fail', stub)), options);
  expect(lines.join('\n')).toMatchInlineSnapshot(`
    "task-03 Commitment                                   0 of 2 tests, 0 of 4 points
      · one  Raft §5.4.2
      · two  Raft §5.4.2

      Not written yet. Next, write quorumMatch:
        tasks/task-03-commitment/commitment.ts  your file
        tasks/task-03-commitment/README.md      the lesson"
  `);
});

test('no line is wider than the terminal, and a long word is broken without a space', () => {
  const name = 'keeps every committed entry through crashes and partitions of all kinds';
  const long: FailureFields = { ...failure, summary: 'x'.repeat(200), output: ['y '.repeat(90)] };
  const lines = taskLines(taskResult(testResult(name, 'timeout', long)), { ...options, width: 60 });
  expect(lines.filter((line) => widthOf(line) > 60)).toEqual([]);
  // Splitting a word must not insert a space.
  expect(lines.filter((line) => /x x/.test(line))).toEqual([]);
});

test('escapes terminal control characters in learner text', () => {
  const text = '\u001b[2J\r\b\u0007\u009b1m\u202eabc\u2066\ud800\tä漢👍';
  expect(escapeText(text)).toBe('\\u{1b}[2J\\u{d}\\u{8}\\u{7}\\u{9b}1m\\u{202e}abc\\u{2066}\\u{d800}  ä漢👍');
  const printed: FailureFields = { summary: text, output: [text] };
  const lines = taskLines(taskResult(testResult(text, 'fail', printed)), options).join('');
  expect(lines).not.toMatch(/[\u0000-\u001f\u007f-\u009f\u202e\u2066]/);
});

test('wrapping keeps the words and the indentation', () => {
  expect(wrap('aa bb cc', 20)).toEqual(['aa bb cc']);
  expect(wrap(`  ${'word '.repeat(6)}`, 20)).toEqual(['  word word word', 'word word word']);
  expect(wrap('z'.repeat(45), 20)).toEqual(['z'.repeat(20), 'z'.repeat(20), 'zzzzz']);
  expect(wrap('{"entries":[],"term":2}', 20)).toEqual(['{"entries":[],', '"term":2}']);
});

test('derives the exit code from the most severe outcome', () => {
  const bad = testResult('b', 'timeout', { summary: '' });
  expect(exitCodeOf(runResult({}, testResult('a', 'pass')))).toBe(0);
  expect(exitCodeOf(runResult({}, testResult('a', 'pass'), bad))).toBe(1);
  expect(exitCodeOf(runResult({ graderError: 'x' }, bad))).toBe(3);
  expect(exitCodeOf(runResult({}, bad, testResult('c', 'grader-error')))).toBe(3);
  const problem = { kind: 'syntax', message: 'x' } as const;
  expect(exitCodeOf({ ...runResult(), tasks: [{ ...taskResult(bad), problem }] })).toBe(4);
  expect(exitCodeOf(runResult({ interrupted: true, graderError: 'x' }))).toBe(130);
});

test('attributes a grader error to the grader', () => {
  const lines = runLines(runResult({ graderError: 'The suite is wrong.' }, testResult('a', 'pass')), options);
  expect(lines.at(-1)).toBe('Internal grader error, not a problem in your code. The suite is wrong.');
});

test('the map shows what is done and what comes next', () => {
  const task = (id: string, needs: string[], subtrack: string) => ({
    id,
    folder: '',
    submission: '',
    manifest: {
      title: id.slice(8),
      subtrack,
      difficulty: 'advanced' as const,
      concepts: [],
      needs,
      file: 'x.ts',
      part: 'p',
      exports: [],
      tests: [{ name: 'a', suite: 'unit', points: 5, source: 's' }],
    },
  });
  const tasks = [
    task('task-01-one', [], 'A'),
    task('task-02-two', ['task-03-three'], 'A'),
    task('task-03-three', [], 'B'),
  ];
  const progress = { 'task-01-one': { best: 9, last: 5 }, 'task-02-two': { best: 2, last: 1, here: true } } as const;
  expect(taskMap({ tasks, broken: [] }, progress, options).lines.join('\n')).toMatchInlineSnapshot(`
    "The Consensus: 1 of 3 tasks done, 6 of 15 points (best 7)

    A
      ✓ task-01  one      5 of 5
      ~ task-02  two      1 of 5 (best 2)

    B
      · task-03  three    0 of 5

    Next: task-02 two. Open tasks/task-02-two/x.ts (lesson: README.md beside it),
    then run: npx grade task-02"
  `);
});
