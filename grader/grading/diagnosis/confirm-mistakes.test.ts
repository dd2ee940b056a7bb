import { expect, test } from 'vitest';
import type { FailedRow } from '../../harness/suite/failure-facts.ts';
import { fakeFailure } from '../../testing/fake-failure.ts';
import { counterexampleOf } from '../results/counterexample.ts';
import type { TaskResult, TestResult } from '../results/model.ts';
import { mutantOutcomeOf } from '../results/mutant-outcome.ts';
import { withRecorded } from '../../testing/recorded-result.ts';
import { steppedResult } from '../../testing/stepped-result.ts';
import { confirmMistakes } from './name-mistakes.ts';

/** A test of step 1 with these failing rows. `a=2` is the row `a` with the wrong value 2. */
function table(name: string, ...failing: readonly string[]): TestResult {
  const base = { name, step: 1, suite: 'unit', source: '', points: 1, runs: 1, events: 0 };
  const rows = failing.map((text): FailedRow => {
    const [row = '', actual = ''] = text.split('=');
    return { name: row, mismatch: { kind: 'result', actual }, ...(row === 'random' && { tags: ['generated'] }) };
  });
  return rows.length === 0
    ? { ...base, verdict: 'pass' }
    : { ...base, verdict: 'fail', failure: fakeFailure({ summary: '', rows }) };
}

/** Diagnoses a file whose signals suggest `id`, which has these mutants, or else no record. */
function confirm(result: TaskResult, id: string, mutants?: readonly (readonly TestResult[])[]): TaskResult {
  const counterexample = counterexampleOf(result);
  if (!counterexample) throw new Error('Nothing fails.');
  const outcomes = mutants?.map((tests) => mutantOutcomeOf({ tests }, tests[0]?.step));
  const suggested = [{ mistake: id, title: id, signals: [] }];
  return {
    ...result,
    diagnoses: confirmMistakes(suggested, result, counterexample, [{ id, ...(outcomes && { outcomes }) }]),
  };
}

function resultOf(tests: readonly TestResult[], shown = 'first'): TaskResult {
  return { task: 'task-01-a', title: '', file: '', tests, counterexample: shown, points: 0, maxPoints: 1 };
}

const isNamed = ({ diagnoses }: TaskResult): boolean => diagnoses?.length === 1;
const mutant = [table('first', 'a=1', 'b=1', 'random=1'), table('second', 'c=1')];
const run: TestResult = { ...table('run'), suite: 'cluster', verdict: 'fail', failure: fakeFailure({ summary: '' }) };

test.each([
  ['fails just as the mutant', true, [table('first', 'a=1', 'b=1'), table('second', 'c=1')]],
  ['fails more rows, or others differently', true, [table('first', 'a=1', 'b=2', 'd=1'), table('second', 'c=2')]],
  ['gives another value in the shown row', false, [table('first', 'a=2', 'b=1'), table('second', 'c=1')]],
  ['shows a row that the mutant passes', false, [table('first', 'd=1', 'a=1', 'b=1'), table('second', 'c=1')]],
  ['passes a row that the mutant fails', false, [table('first', 'a=1'), table('second', 'c=1')]],
  ['passes a test that the mutant fails', false, [table('first', 'a=1', 'b=1'), table('second')]],
])('a file that %s has the mistake: %s', (_, expected, tests) => {
  expect(isNamed(confirm(resultOf(tests), 'A', [mutant]))).toBe(expected);
});

test('any one mutant is enough, but only its outcome in the shown step', () => {
  const tests = [table('first', 'a=3')];
  expect(isNamed(confirm(resultOf(tests), 'A', [mutant, tests]))).toBe(true);
  expect(isNamed(confirm(resultOf([run], 'run'), 'A', [[{ ...table('later'), step: 2 }]]))).toBe(false);
});

test('the rows of its step decide about a failing run', () => {
  expect(isNamed(confirm(resultOf([...mutant, run], 'run'), 'A', [mutant]))).toBe(true);
  expect(isNamed(confirm(resultOf([table('first'), table('second'), run], 'run'), 'A', [mutant]))).toBe(false);
});

test('a trace signal confirms a mistake for a failing run, but not for a row', () => {
  const suggested = [{ mistake: 'A', title: '', signals: [{ kind: 'trace' as const, says: '' }] }];
  const counts = [run, table('first', 'a=2')].map((shown) => {
    const result = resultOf([shown], shown.name);
    const counterexample = counterexampleOf(result);
    return counterexample && confirmMistakes(suggested, result, counterexample, [{ id: 'A', outcomes: [] }]).length;
  });
  expect(counts).toEqual([1, 0]);
});

test('an early report waits for the tests that the mutant fails', () => {
  const result = resultOf([table('first', 'a=1', 'b=1'), { ...table('second'), verdict: 'not-run' }]);
  expect(isNamed(confirm({ ...result, isPartial: true }, 'A', [mutant]))).toBe(false);
});

test("signals alone name a course's own mistake, and any mistake in a course's own test", () => {
  expect(isNamed(confirm(resultOf([table('first', 'z=9')]), 'OWN'))).toBe(true);
  const tests = [table('first'), { ...table('own', 'z=9'), added: true as const }];
  expect(isNamed(confirm(resultOf(tests, 'own'), 'A', [mutant]))).toBe(true);
});

test('the checkpoint confirms a planned mistake', () => {
  const simple = steppedResult('+ + + -+');
  expect(isNamed(confirm(withRecorded(simple, 4, simple), 'TRAP', []))).toBe(true);
  expect(isNamed(confirm(withRecorded(simple, 4, steppedResult('+ + + +-')), 'TRAP', []))).toBe(false);
});
