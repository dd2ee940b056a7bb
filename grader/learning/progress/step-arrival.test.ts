import { expect, test } from 'vitest';
import type { Progress, TaskResult, TaskProgress } from '../../grading/results/model.ts';
import { fakeFailure } from '../../testing/fake-failure.ts';
import { withRecorded } from '../../testing/recorded-result.ts';
import { steppedResult } from '../../testing/stepped-result.ts';
import { withGraded } from './scores.ts';
import { withStepHistory, isPlannedUndecided } from './step-arrival.ts';

/** Grades the files in order, and says of each whether its failure was planned. */
function plannedIn(gradings: readonly (readonly [source: string, TaskResult])[], progress: Progress = {}) {
  return gradings.map(([source, graded]) => {
    const result = withStepHistory(graded, progress[graded.task], source);
    progress = withGraded(progress, [result], { [result.task]: source });
    return result.isPlannedFailure === true;
  });
}

const atStep2 = steppedResult('+ - . -');
const atTrap = steppedResult('+ + + -+', 'TRAP');

function withCode(result: TaskResult, stepDigest: string): TaskResult {
  const tests = result.tests.map((one) =>
    one.failure ? { ...one, failure: fakeFailure({ ...one.failure, stepDigest }) } : one,
  );
  return { ...result, tests };
}

test('a step is not begun until the file changes', () => {
  expect(
    plannedIn([
      ['a', steppedResult('- - . -')],
      ['b', atStep2],
      ['b', atStep2],
      ['c', atStep2],
    ]),
  ).toEqual([false, true, true, false]);
});

test('a file that does not load keeps the learner at their step', () => {
  const broken: TaskResult = { ...steppedResult(''), problem: { kind: 'syntax', message: '' } };
  expect(
    plannedIn([
      ['a', steppedResult('- - . -')],
      ['b', broken],
      ['c', atStep2],
      ['d', broken],
      ['e', atStep2],
    ]),
  ).toEqual([false, false, true, false, false]);
});

test.each([atStep2, atTrap])(
  "a failure is planned until its step's code changes, even if it stays the same (%#)",
  (result) => {
    expect(
      plannedIn([
        ['a', withCode(result, 'old')],
        ['with a print', withCode(result, 'old')],
        ['c', withCode(result, 'new')],
      ]),
    ).toEqual([true, true, false]);
    // Version 1.0.0 stored no digest of the code.
    expect(
      plannedIn([
        ['a', result],
        ['a', withCode(result, 'old')],
      ]),
    ).toEqual([true, true]);
  },
);

test('without a digest, a trap stays a question until its failure changes', () => {
  const tests = atTrap.tests.map((one) =>
    one.failure ? { ...one, failure: fakeFailure({ summary: 'Another run.' }) } : one,
  );
  expect(
    plannedIn([
      ['a', atTrap],
      ['b', atTrap],
      ['c', { ...atTrap, tests }],
    ]),
  ).toEqual([true, true, false]);
});

test.each([
  ['another mistake is named', steppedResult('+ + + -', 'OTHER')],
  ['the step only adds a function', steppedResult('+ + - -')],
  ["the trap's example passes", steppedResult('+ + + +-', 'TRAP')],
  ['a whole file with an unknown bug is graded at once', steppedResult('+ -+ + +')],
])('a failure is not planned if %s', (_, result) => {
  expect(plannedIn([['a', result]])).toEqual([false]);
});

test('breaking a solved task is not planned, also with progress from before steps were stored', () => {
  expect(
    plannedIn([
      ['a', steppedResult('+ + + ++')],
      ['b', atTrap],
    ]),
  ).toEqual([false, false]);
  expect(plannedIn([['b', atTrap]], { [atTrap.task]: { best: 5, last: 5 } })).toEqual([false]);
  expect(plannedIn([['b', atTrap]], { [atTrap.task]: { best: 2, last: 2 } })).toEqual([true]);
});

test('a partial result waits for the other tests if they could show that its step is not begun', () => {
  const partial: TaskResult = { ...steppedResult('+ +-'), isPartial: true };
  const waitsAfter = (stored?: TaskProgress) => isPlannedUndecided(withStepHistory(partial, stored, 'a'), stored);
  const at = (number: number) => ({ best: 1, last: 1, step: { number } });
  expect([undefined, at(1), at(2)].map(waitsAfter)).toEqual([true, false, false]);
});

const recordedTrap = (result: TaskResult) => withRecorded(result, 4, atTrap);
const withOwnBug = recordedTrap({
  ...atTrap,
  tests: atTrap.tests.map((one) =>
    one.failure ? { ...one, failure: fakeFailure({ summary: '', finding: 'OTHER' }) } : one,
  ),
});

test('with recorded outcomes, a trap is planned whenever the file behaves as the simple version', () => {
  const simple = recordedTrap(atTrap);
  expect(plannedIn([['a', simple]])).toEqual([true]);
  expect(plannedIn([['a', withOwnBug]])).toEqual([false]);
  expect(
    plannedIn([
      ['a', steppedResult('+ + . -')],
      ['b', withOwnBug],
      ['c', simple],
      ['d', withOwnBug],
    ]),
  ).toEqual([false, false, true, false]);
  const earlier = { best: 3, last: 3, step: { number: 4, plannedFailure: 'of an earlier version' } };
  expect(plannedIn([['a', simple]], { [atTrap.task]: earlier })).toEqual([true]);
});

test.each([
  ['on arriving from the step before', ['a + + . -', 'b trap', 'b trap'], ['no', 'yes', 'yes']],
  ['after edits at the trap', ['a + + . -', 'b trap', 'c trap', 'c trap', 'd trap'], ['no', 'yes', 'no', 'no', 'no']],
  ['in a whole file that is graded at once, and then edited', ['a trap', 'a trap', 'b trap'], ['maybe', 'maybe', 'no']],
  ['when an attempt is undone', ['a + + . -', 'b trap', 'c trap', 'b trap'], ['no', 'yes', 'no', 'maybe']],
  ['after a return to an earlier step', ['a trap', 'b + + . -', 'c trap'], ['maybe', 'no', 'yes']],
])('whether a trap that fails as the simple version is planned, %s', (_, gradings, expected) => {
  let progress: Progress = {};
  const answers = gradings.map((grading) => {
    const [source, marks] = [grading.slice(0, 1), grading.slice(2)];
    const graded = marks === 'trap' ? withCode(recordedTrap(atTrap), source) : steppedResult(marks);
    const result = withStepHistory(graded, progress[graded.task], source);
    progress = withGraded(progress, [result], { [result.task]: source });
    if (!result.isPlannedFailure) return 'no';
    return result.mayBeAttempted ? 'maybe' : 'yes';
  });
  expect(answers).toEqual(expected);
});

test('with recorded outcomes, a first grading tells a step that is not begun from an attempt', () => {
  const checkpoint = steppedResult('+ -+');
  const [notBegun, attempt] = [
    withRecorded(checkpoint, 2, checkpoint),
    withRecorded(steppedResult('+ --'), 2, checkpoint),
  ];
  expect(plannedIn([['a', attempt]])).toEqual([false]);
  expect(
    plannedIn([
      ['a', notBegun],
      ['edited', notBegun],
    ]),
  ).toEqual([true, false]);
});

test('an early report of a trap waits, unless the file has already behaved differently', () => {
  const running = ({ tests, ...result }: TaskResult): TaskResult => ({
    ...result,
    isPartial: true,
    tests: tests.map((one) => (one.name === '4.2' ? { ...one, verdict: 'not-run' } : one)),
  });
  const waits = (result: TaskResult) => isPlannedUndecided(withStepHistory(result, undefined), undefined);
  expect([running(recordedTrap(atTrap)), recordedTrap(atTrap), running(withOwnBug)].map(waits)).toEqual([
    true,
    true,
    false,
  ]);
});

test.each([
  ['until the learner is back there', ['a + + . -', 'b - - . -', 'c + - . -', 'd + + - -'], [0, 3, 3, 0]],
  ['unless the file is unchanged', ['a + + . -', 'a - + . -'], [0, 0]],
  ['unless the file was reset', ['a + + . -', 'b . . . .', 'c - - . -'], [0, 0, 0]],
])('a step that fails anew remembers the step that was reached, %s', (_, gradings, expected) => {
  let progress: Progress = {};
  const reached = gradings.map((grading) => {
    const [source, graded] = [grading.slice(0, 1), steppedResult(grading.slice(2))];
    const result = withStepHistory(graded, progress[graded.task], source);
    progress = withGraded(progress, [result], { [result.task]: source });
    return result.reachedStep ?? 0;
  });
  expect(reached).toEqual(expected);
});
