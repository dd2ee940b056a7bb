import { expect, test, vi } from 'vitest';
import { fakeFailure } from '../../testing/fake-failure.ts';
import { counterexampleOf, type FailedTestResult } from '../results/counterexample.ts';
import type { ChainFacts } from '../../explain/recorder/call-path.ts';
import type { TaskResult, TestResult } from '../results/model.ts';
import type { EvidenceSignal, Mistake, Weight } from './mistake.ts';
import { nameMistakes } from './name-mistakes.ts';
import { steppedResult } from '../../testing/stepped-result.ts';
import { mistake as checkThenAct } from '../../../tasks/shared-mistakes/g-toctou.ts';

const base = { suite: 'unit', source: '', points: 1, verdict: 'fail', runs: 1, events: 1 } as const;

function table(step: number, ...tags: string[]): TestResult {
  const rows = tags.map((tag) => ({ name: tag, tags: [tag], mismatch: { kind: tag.split(' ')[0] ?? '' } }));
  return { ...base, name: `test ${step}`, step, failure: fakeFailure({ summary: '', rows }) };
}

/** A mistake with one signal for each tag. */
function mistake(id: string, weights: Record<string, Weight>) {
  const signals: EvidenceSignal[] = Object.entries(weights).map(([tag, weight]) => ({
    kind: 'test',
    weight,
    says: tag,
    seen: ({ rows }) => rows({ tag }).length > 0,
  }));
  return { id, title: id, signals } as Mistake;
}

function idsNamed(result: TaskResult, shown: FailedTestResult, mistakes: readonly Mistake[]) {
  const loaded = mistakes.map((one) => ({ ...one, task: result.task, file: '' }));
  return nameMistakes(result, shown, loaded).map((one) => one.mistake);
}

function named(tests: TestResult[], mistakes: Mistake[]) {
  const result: TaskResult = { task: 'task-01-a', title: '', file: '', tests, points: 0, maxPoints: 1 };
  const counterexample = counterexampleOf(result);
  if (!counterexample) throw new Error('Nothing fails.');
  return idsNamed(result, counterexample, mistakes);
}

test('does not name a mistake that only another row or test shows', () => {
  const mistakes = [mistake('ROW', { second: 4 }), mistake('TEST', { later: 4 })];
  const tests = [table(1, 'first', 'second'), table(2, 'later')];
  expect(named(tests, mistakes)).toEqual([]);
});

test('a signal that throws does not match', () => {
  vi.stubEnv('GRADE_STRICT', '0');
  const seen = (): boolean => {
    throw new Error('A typo.');
  };
  const broken: Mistake = { ...mistake('BROKEN', {}), signals: [{ kind: 'test', weight: 4, says: '', seen }] };
  expect(named([table(1, 'first')], [broken, mistake('A', { first: 3 })])).toEqual(['A']);
});

test('counts the rows of the same table that fail in the same way', () => {
  expect(named([table(1, 'low first', 'low second')], [mistake('A', { 'low second': 3 })])).toEqual(['A']);
});

test('names the mistake of the example although another bug has more evidence', () => {
  const mistakes = [mistake('OTHER', { later: 4 }), mistake('SHOWN', { first: 3 })];
  expect(named([table(2, 'later'), table(1, 'first')], mistakes)).toEqual(['SHOWN']);
});

test('lets other failures decide between mistakes that the example fits', () => {
  const mistakes = [mistake('A', { first: 0, absent: 4 }), mistake('B', { first: 0, later: 4 })];
  expect(named([table(1, 'first'), table(2, 'later')], mistakes)).toEqual(['B']);
  expect(named([table(1, 'first')], mistakes)).toEqual([]);
});

test('lets another failure rule a mistake out', () => {
  expect(named([table(1, 'first'), table(2, 'later')], [mistake('A', { first: 3, later: -4 })])).toEqual([]);
});

test('names a mistake while later steps are still stubs', () => {
  const stub = { ...base, name: 'stub', step: 2, failure: fakeFailure({ summary: '', finding: 'NOT-WRITTEN' }) };
  expect(named([table(1, 'first'), stub], [mistake('A', { first: 3 })])).toEqual(['A']);
});

test('only the signals of a mistake without a step see the later steps', () => {
  const result = steppedResult('- - + +');
  const signals: EvidenceSignal[] = [{ kind: 'test', weight: 3, says: '', seen: ({ passed }) => passed('3.1') }];
  const mistakes = [
    { id: 'STEPPED', title: '', step: 1, signals },
    { id: 'WHOLE', title: '', signals },
  ];
  const shown = result.tests[0] as FailedTestResult;
  expect(idsNamed(result, shown, mistakes)).toEqual(['WHOLE']);
});

test("the rows of a step that is not written don't count against a shared mistake", () => {
  const order = [
    { kind: 'wait', did: '' },
    { kind: 'change', did: '', field: 'log' },
  ] as const;
  const failure = { summary: '', cause: { function: 'first', fields: ['log'], order } };
  const race = { ...base, name: 'race', step: 1, failure: fakeFailure(failure) } as FailedTestResult;
  const result = { ...steppedResult('-'), tests: [race, table(2, 'later')] };
  expect(idsNamed(result, race, [checkThenAct])).toEqual(['G-TOCTOU']);
});

test("of two mistakes that fail a table in the same way, names the shown row's first", () => {
  const mistakes = [mistake('OTHER', { 'low second': 4 }), mistake('SHOWN', { 'low first': 3 })];
  expect(named([table(1, 'low first', 'low second')], mistakes)).toEqual(['SHOWN', 'OTHER']);
});

test("a table's rule is no evidence if an incidental check fails", () => {
  const signals: EvidenceSignal[] = [{ kind: 'rule', weight: 3, says: '', seen: ({ broke }) => broke('R') }];
  const failure = { summary: '', rows: [{ name: '' }], rule: { id: 'R', name: '', source: '' } };
  const namedFor = (more: object) =>
    named([{ ...table(1), failure: fakeFailure({ ...failure, ...more }) }], [{ id: 'A', title: '', signals }]);
  expect([namedFor({}), namedFor({ purpose: 'Another check.' })]).toEqual([['A'], []]);
});

/** A failed table whose chain has these facts. */
function chained(chain: Partial<ChainFacts>, cause?: string): TestResult {
  const test = table(1, 'first');
  const facts = { functions: [], changed: [], changedDuringWait: [], ...chain };
  const path = { excerpt: [], calls: [], uncalled: [], usedFields: [], chain: facts };
  return {
    ...test,
    failure: fakeFailure({ summary: '', ...test.failure, path, ...(cause && { cause: { function: cause } }) }),
  };
}

test('names a mistake only if one of its functions is on the chain or at fault', () => {
  const mistakes = [{ ...mistake('A', { first: 3 }), affects: ['log.append'] }];
  expect(named([chained({ functions: ['compact', 'append'] })], mistakes)).toEqual(['A']);
  expect(named([chained({ functions: ['compact'] }, 'log.append')], mistakes)).toEqual(['A']);
  expect(named([chained({ functions: ['compact'] })], mistakes)).toEqual([]);
});

test('names a mistake about an await only if the chain has an interrupted wait', () => {
  const mistakes = [{ ...checkThenAct, ...mistake('A', { first: 3 }) }];
  expect(named([chained({ changed: ['acceptedN'], changedDuringWait: ['promised'] })], mistakes)).toEqual(['A']);
  expect(named([chained({ changed: ['acceptedN'] })], mistakes)).toEqual([]);
});

test('the chain rules nothing out if there is none, or if the mistake says nothing about it', () => {
  const demanding = { ...mistake('A', { first: 3 }), affects: ['append'], fitsChain: () => false };
  expect(named([table(1, 'first')], [demanding])).toEqual(['A']);
  expect(named([chained({ functions: ['compact'] })], [mistake('B', { first: 3 })])).toEqual(['B']);
});

test('does not name the mistake of a later step', () => {
  const result = steppedResult('+ - - -');
  const counterexample = counterexampleOf(result);
  if (!counterexample) throw new Error('Nothing fails.');
  const signals: EvidenceSignal[] = [{ kind: 'test', weight: 3, says: '', seen: () => true }];
  const mistakes = [1, 2, 3].map((step) => ({ id: `STEP-${step}`, title: '', step, signals }));
  expect(idsNamed(result, counterexample, mistakes)).toEqual(['STEP-1', 'STEP-2']);
});

test('names the planned mistake of the current step, whatever the chain has', () => {
  const stepped = steppedResult('+ + + -');
  const { failure = { summary: '' } } = chained({});
  const result = {
    ...stepped,
    tests: stepped.tests.map((one) => (one.failure ? { ...one, failure: fakeFailure(failure) } : one)),
  };
  const counterexample = counterexampleOf(result);
  if (!counterexample) throw new Error('Nothing fails.');
  const mistakes = ['TRAP', 'OTHER'].map((id) => ({ ...mistake(id, { first: 3 }), affects: ['first'] }));
  expect(idsNamed(result, counterexample, mistakes)).toEqual(['TRAP']);
});
