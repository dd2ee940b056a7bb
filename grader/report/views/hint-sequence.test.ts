import { expect, test } from 'vitest';
import type { Mistake } from '../../diagnosis/mistake.ts';
import type { Failure } from '../../harness/suite/outcome.ts';
import type { FailedTestResult } from '../../results/counterexample.ts';
import type { TaskResult } from '../../results/model.ts';
import { hintsForCounterexample, hintsForMistake, hintsForTypeError } from './hint-sequence.ts';

const failing = (name: string, title: string): FailedTestResult => ({
  name,
  title,
  suite: 'unit',
  source: 'Raft §5',
  points: 1,
  verdict: 'fail',
  runs: 1,
  events: 1,
  failure: { summary: 'It failed.' },
});

test('a separate finding names its test by the title', () => {
  const [shown, other] = [failing('first', 'votes once'), failing('second', 'persists its vote')];
  const { afterLastHint } = hintsForCounterexample(
    {
      kind: 'counterexample',
      test: shown,
      others: [{ mistake: 'X', title: 'the vote is lost', signs: [], foundIn: 'second' }],
    },
    { task: 'task-05-a', title: '', file: 'a.ts', tests: [shown, other], points: 0, maxPoints: 2 },
  );
  expect(afterLastHint).toEqual(['Separate finding, in “persists its vote”: the vote is lost.']);
});

function hintsFor(
  failure: Partial<Failure>,
  result: Partial<TaskResult> = {},
  verdict: FailedTestResult['verdict'] = 'fail',
) {
  const test = { ...failing('first', 'votes once'), verdict, failure: { summary: 'It failed.', ...failure } };
  return hintsForCounterexample(
    { kind: 'counterexample', test, others: [] },
    {
      task: 'task-05-a',
      title: '',
      file: 'a.ts',
      tests: [test],
      points: 0,
      maxPoints: 1,
      cause: { function: 'onVote' },
      ...result,
    },
  );
}

const rule = { id: 'VOTE', name: 'One vote', source: 'Raft §5.2' };
const rowNamed = (name: string) => ({ during: name, rows: [{ name }] });
const typeErrorIn = (name: string) => ({ line: 4, message: 'No such field.', functions: [name] });
const markAt = (line: number) => ({ marks: [{ line, function: 'tally', notes: [] }], source: [] });

test('another bug in the same function restarts the hints', () => {
  const ids = [
    hintsFor(rowNamed('a tie')),
    hintsFor(rowNamed('a late vote')),
    hintsFor(rowNamed('a tie'), {}, 'learner-error'),
    hintsFor({ rule }),
    hintsFor({ rule: { ...rule, id: 'DUR' } }),
    hintsFor({ rule }, { cause: { function: 'onVote', missing: 'reply' } }),
  ].map(({ id }) => id);
  expect(new Set(ids).size).toBe(ids.length);
});

test('a failure keeps its hints when its line, seed or wording changes', () => {
  const idAt = (n: number) =>
    hintsFor({ rule, seed: n, summary: `S${n}`, frame: markAt(n) }, { cause: { function: 'onVote', line: n } }).id;
  expect(idAt(1)).toBe(idAt(2));
});

test.each([
  [
    {},
    { cause: { function: 'onVote', missing: 'write `log` to disk' } },
    'what to change',
    /^Make onVote write log to disk\.$/,
  ],
  [{}, { typeSlips: [typeErrorIn('onVote')] }, 'what to change', /type error on line 4.*field\.$/],
  [{}, { typeSlips: [typeErrorIn('onTimeout')] }, 'where to look', /^The grader has no specific fix/],
  [{ frame: markAt(7) }, {}, 'where to look', /^The grader has no specific fix.* line 7, in tally\./],
  [{}, {}, 'where to look', /failure\. Print the state before and after onVote .* npx grade debug task-05$/],
])('the last hint promises only what it has: %j %j', (failure, result, title, text) => {
  const { hints, lastTitle } = hintsFor(failure, result);
  expect(lastTitle).toBe(title);
  expect(hints[2]).toMatch(text);
});

test('no hint repeats a thrown error or says the failure twice', () => {
  const summary = 'TypeError: votes is undefined.';
  const thrown = hintsFor(
    { summary, error: { name: 'TypeError' }, location: { file: 'a.ts', line: 9, column: 1 } },
    { cause: { function: 'onVote', did: summary, should: 'returns nothing' } },
    'learner-error',
  );
  expect(thrown.hints.join(' ')).not.toMatch(/votes is undefined|returns nothing/);
  const { hints } = hintsFor({ rule, summary: 'It proves nothing: nobody wins.', got: 'nobody wins' });
  expect(hints.join(' ').match(/nobody wins/g)).toHaveLength(1);
});

test('the first hint starts at the marked line, even if another line throws', () => {
  const failure = { error: { name: 'TypeError' }, location: { file: 'a.ts', line: 9, column: 1 }, frame: markAt(7) };
  expect(hintsFor(failure, {}, 'learner-error').hints[0]).toMatch(/^Start at line 7\. .* error on line 9\?$/);
});

const lostVote = { mistake: 'X', title: 'the vote is lost', signs: [] };
const twoFailures: TaskResult = {
  task: 'task-05-a',
  title: '',
  file: 'a.ts',
  tests: [failing('first', 'votes once'), failing('second', 'persists its vote')],
  points: 0,
  maxPoints: 2,
};

function hintsForLostVote(counterexample: string, others: TaskResult['diagnoses'] = []) {
  const mistake = { id: 'X', hints: ['Why?', 'The rule.', 'Do it.'], fix: 'Persist.' } as unknown as Mistake;
  return hintsForMistake(mistake, { kind: 'mistake', diagnosis: lostVote, others }, { ...twoFailures, counterexample });
}

test('the hints for a catalogued mistake restart when another test shows it', () => {
  expect(hintsForLostVote('first').id).not.toBe(hintsForLostVote('second').id);
});

test('the first hint for a catalogued mistake names the function of the marked line', () => {
  const tests = [{ ...failing('first', 'votes once'), failure: { summary: '', frame: markAt(7) } }];
  const result = { ...twoFailures, tests, cause: { function: 'onVote', lines: [7] } };
  const mistake = { id: 'X', hints: ['Why?', '', ''] } as unknown as Mistake;
  const { hints } = hintsForMistake(mistake, { kind: 'mistake', diagnosis: lostVote, others: [] }, result);
  expect(hints[0]).toBe('Start at line 7, in tally. Why?');
});

test('a separate finding is not offered as an alternative to the named mistake', () => {
  const other = { mistake: 'Y', title: 'it never resets', signs: [], foundIn: 'second' };
  expect(hintsForLostVote('first', [other]).afterLastHint).toEqual([
    'In short: Persist.',
    'Separate finding, in “persists its vote”: it never resets.',
  ]);
});

test('a type error gets all three hints only if it is the cause', () => {
  const error = { line: 4, message: 'your reply has no term.', kind: 'missing-field' } as const;
  const hintsAt = (line: number) =>
    hintsForTypeError({ ...twoFailures, diagnoses: [lostVote], typeSlips: [{ ...error, line, isCause: true }] });
  expect(hintsAt(4)).toMatchObject({
    id: hintsAt(9)?.id,
    hints: [
      expect.stringMatching(/line 4\. Which fields/),
      expect.stringContaining('every required field'),
      expect.stringContaining('On line 4, your reply has no term.'),
    ],
    afterLastHint: ["If it isn't that, it may be: the vote is lost (X)."],
  });
  expect(hintsForTypeError({ ...twoFailures, typeSlips: [error] })).toBeUndefined();
});
