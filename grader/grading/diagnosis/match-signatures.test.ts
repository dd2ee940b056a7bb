import { expect, test } from 'vitest';
import type { FailedRow } from '../../harness/suite/failure-facts.ts';
import { fakeFailure } from '../../testing/fake-failure.ts';
import { counterexampleOf } from '../results/counterexample.ts';
import type { TaskResult, TestResult } from '../results/model.ts';
import { mutantOutcomeOf } from '../results/mutant-outcome.ts';
import { withRecorded } from '../../testing/recorded-result.ts';
import { nameBySignature, type RecordedMistake } from './match-signatures.ts';

const base = { step: 1, source: '', points: 1, runs: 1, events: 0 };

/** A table with these failing rows. `a=2` has the wrong value 2, `a=?` reaches a stub, and `a:text` has only a message. */
function table(failing: string, name = 'table'): TestResult {
  const rows = failing.split(' ').map((text): FailedRow => {
    const [row = '', actual = ''] = text.split(/[=:]/);
    if (text.includes(':')) return { name: row, got: actual };
    return { name: row, mismatch: actual === '?' ? { kind: 'not-written' } : { kind: 'result', actual } };
  });
  return { ...base, name, suite: 'unit', verdict: 'fail', failure: fakeFailure({ summary: '', rows }) };
}

function run(name: string, rule: string, during: string, faulty?: string): TestResult {
  const cause = faulty === undefined ? {} : { cause: { function: faulty } };
  const failure = { summary: '', during, rule: { id: rule, name: '', source: '' }, ...cause };
  return { ...base, name, suite: 'cluster', verdict: 'fail', failure: fakeFailure(failure) };
}

function mistake(id: string, ...mutants: readonly (string | readonly TestResult[])[]): RecordedMistake {
  const outcomes = mutants.map((one) => mutantOutcomeOf({ tests: typeof one === 'string' ? [table(one)] : one }, 1));
  return { id, title: id, outcomes };
}

function resultOf(tests: readonly TestResult[], fields: Partial<TaskResult> = {}): TaskResult {
  return { task: 'task-01-a', title: '', file: '', tests, points: 0, maxPoints: 1, ...fields };
}

function named(file: string | TaskResult, ...mistakes: readonly RecordedMistake[]): string {
  const result = typeof file === 'string' ? resultOf([table(file)]) : file;
  const diagnoses = nameBySignature(result, counterexampleOf(result) ?? expect.fail(), mistakes, mistakes);
  return diagnoses.map((one) => one.mistake).join();
}

test.each([
  ['gives its wrong values', 'a=1 b=1', 'A'],
  ['also gets one more row wrong', 'a=1 b=1 c=1', 'A'],
  ['stops at a stub in one of its rows', 'a=1 b=?', 'A'],
  ['gives another value in one row', 'a=1 b=2', ''],
  ['passes one of its rows', 'a=1', ''],
  ['shows a row that the mutant passes', 'c=1 a=1 b=1', ''],
  ['gets far more wrong', 'a=1 b=1 c=1 d=1', ''],
])('a file that %s', (_, file, expected) => {
  expect(named(file, mistake('A', 'z=1', 'a=1 b=1'))).toBe(expected);
});

test("names the shown row's mistake if a second known mistake explains the other rows", () => {
  expect(named('a=1 b=1 c=1 d=1', mistake('SECOND', 'b=1 c=1 d=1'), mistake('FIRST', 'a=1'))).toBe('FIRST');
});

test('prefers the mistake that explains more, and then the one with the same message', () => {
  expect(named('a=1 b=1', mistake('NARROW', 'a=1'), mistake('BROAD', 'a=1 b=1'))).toBe('BROAD');
  expect(named('a:late', mistake('EARLY', 'a:early'), mistake('LATE', 'a:late'))).toBe('LATE');
});

test('compares each of several rows that have one name', () => {
  expect(named('a=1 a=2', mistake('FIRST-DIFFERS', 'a=3 a=2'), mistake('SAME', 'a=1 a=2'))).toBe('SAME');
});

test('names both of two mistakes with one signature, and none of three', () => {
  const mistakes = ['A', 'B', 'C'].map((id) => mistake(id, 'a=1'));
  expect(named('a=1', ...mistakes.slice(0, 2))).toBe('A,B');
  expect(named('a=1', ...mistakes)).toBe('');
});

test('an early report waits for the tables of its step', () => {
  const unfinished = { ...base, name: 'second', suite: 'unit', verdict: 'not-run' } as const;
  expect(named(resultOf([table('a=1'), unfinished], { isPartial: true }), mistake('A', 'a=1'))).toBe('');
});

test("a course's own failing test takes nothing from a shipped mistake", () => {
  const added = { ...table('x=1 y=1 z=1', 'ours'), suite: 'ours', added: true as const };
  expect(named(resultOf([table('a=1'), added]), mistake('A', 'a=1'))).toBe('A');
});

test('a file that fails as the unattempted step does gets only a planned mistake', () => {
  const steps = [{ title: '', functions: [], plannedMistakes: ['PLANNED'], hasCheckpoint: true as const }];
  const file = resultOf([table('a=1 b=1')], { steps });
  const unattempted = withRecorded(file, 1, file);
  const attempt = mistake('ATTEMPT', 'a=1 b=1');
  expect(named(unattempted, attempt, mistake('PLANNED', 'a=1'))).toBe('PLANNED');
  expect(named(unattempted, attempt)).toBe('');
  expect(named(file, attempt, mistake('PLANNED', 'a=1'))).toBe('ATTEMPT');
});

test('a step is attempted once a later step that rewrites its code passes', () => {
  const steps = [{}, { replaces: [1] }].map((step) => ({
    title: '',
    functions: ['f'],
    hasCheckpoint: true as const,
    ...step,
  }));
  const namedWith = (later: TestResult) => {
    const file = resultOf([table('a=1'), { ...later, step: 2 }], { steps });
    return named(withRecorded(file, 1, file), mistake('ATTEMPT', 'a=1'));
  };
  expect(namedWith(table('z=1', 'later'))).toBe('');
  expect(namedWith({ ...base, name: 'later', suite: 'unit', verdict: 'pass' })).toBe('ATTEMPT');
});

test("a file that fails the unattempted step's rows with other values is an attempt, except for a trap's simple version", () => {
  const namedAt = (question: string | undefined, ...others: RecordedMistake[]) => {
    const steps = [{ title: '', functions: [], plannedMistakes: ['PLANNED'], ...(question && { question }) }];
    const file = withRecorded(resultOf([table('a=1 b=2')], { steps }), 1, resultOf([table('a=1 b=1')]));
    return named(file, mistake('PLANNED', 'a=1 b=1'), ...others);
  };
  expect(namedAt('Why?', mistake('ATTEMPT', 'a=1 b=2'))).toBe('ATTEMPT');
  expect([namedAt(undefined), namedAt('Why?')]).toEqual(['', 'PLANNED']);
});

test.each([
  ['the same runs and function', [run('one', 'ES', 'crash', 'vote'), run('two', 'LC', 'loss')], 'A'],
  ['no known function', [run('one', 'ES', 'crash'), run('two', 'LC', 'loss')], ''],
  ['another function', [run('one', 'ES', 'crash', 'start'), run('two', 'LC', 'loss')], ''],
  ['another scenario', [run('one', 'ES', 'loss', 'vote'), run('two', 'LC', 'loss')], ''],
  ['another rule in one test', [run('one', 'ES', 'crash', 'vote'), run('two', 'ES', 'loss')], ''],
])('a file that fails only runs, with %s', (_, tests, expected) => {
  const recorded = mistake('A', [run('one', 'ES', 'crash'), run('two', 'LC', 'partition')]);
  expect(named(resultOf(tests), { ...recorded, affects: ['vote'] })).toBe(expected);
});

test("a mistake is named although one of its mutant's failing tests is left out", () => {
  const recorded = mistake('A', [run('one', 'ES', 'crash'), run('two', 'LC', 'partition')]);
  expect(named(resultOf([run('one', 'ES', 'crash', 'vote')]), { ...recorded, affects: ['vote'] })).toBe('A');
});
