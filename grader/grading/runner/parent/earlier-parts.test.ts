import { expect, test } from 'vitest';
import { fakeFailure, type FailureFields } from '../../../testing/fake-failure.ts';
import type { Verdict } from '../../results/model.ts';
import { describeReplacedSolutions } from '../../../learning/report/views/view.ts';
import { createLedger, type TestLedger } from './ledger.ts';

const first = 'task-01-first';
const second = 'task-02-second';
const capstone = 'task-03-capstone';
const own = Object.fromEntries([first, second].map((task) => [task, { file: `/${task}.ts`, url: '' }]));

/** A name such as `a2` puts a test in lesson step 2. */
function ledgerOf(...names: string[]): TestLedger {
  const tests = names.map((name) => ({
    name,
    suite: 'cluster',
    points: 1,
    source: 'Raft §5',
    step: Number(name[1] ?? 1),
  }));
  const manifest = {
    title: 'T',
    subtrack: 'S',
    difficulty: 'advanced',
    concepts: [],
    needs: [],
    file: 'part.ts',
    part: 'store',
    exports: [],
    tests,
  } as const;
  return createLedger(0, capstone, manifest, { abnormalExitsMax: 2, heartbeatTimeoutMs: 10_000 });
}

/** Records a test's start and verdict. Returns false if the test will be retried. */
function finishTest(
  ledger: TestLedger,
  name: string,
  verdict: Exclude<Verdict, 'not-run'> = 'pass',
  failure?: FailureFields,
): boolean {
  ledger.record({ kind: 'test', unit: 0, suite: 'cluster', line: { kind: 'start', test: name } });
  const line = {
    kind: 'end',
    test: name,
    verdict,
    runs: 1,
    events: 1,
    ...(failure && { failure: fakeFailure({ summary: 'It broke.', ...failure }) }),
  } as const;
  return ledger.record({ kind: 'test', unit: 0, suite: 'cluster', line });
}

const begin = (ledger: TestLedger): readonly string[] => Object.keys(ledger.begin(own));
const pendingTests = (ledger: TestLedger): readonly string[] => ledger.pending().flatMap(({ tests }) => tests);
const verdicts = (ledger: TestLedger): readonly string[] => ledger.results().map(({ verdict }) => verdict);

test('replaces a faulty earlier part immediately and for all remaining tests', () => {
  const ledger = ledgerOf('a', 'b');
  expect(begin(ledger)).toEqual([first, second]);
  expect(finishTest(ledger, 'a', 'fail', { culprits: [second] })).toBe(false);
  expect(ledger.retryTiming()).toBe('at once');
  // Further failures from the process that still uses the faulty part are discarded.
  expect(finishTest(ledger, 'b', 'fail', { culprits: [second] })).toBe(false);
  expect(begin(ledger)).toEqual([first]);
  expect(pendingTests(ledger)).toEqual(['a', 'b']);
  expect([finishTest(ledger, 'a'), finishTest(ledger, 'b')]).toEqual([true, true]);
  expect(verdicts(ledger)).toEqual(['pass', 'pass']);
  expect(ledger.replacedParts()).toEqual([{ task: second, fails: { test: 'a', summary: 'It broke.' } }]);
  expect(describeReplacedSolutions({ standIns: ledger.replacedParts() })).toEqual([
    'Using the reference solution instead of your task-02: with your solution, “a” fails. It broke. That costs no points here.',
  ]);
});

test('records the finding of the failure that a replaced part caused', () => {
  const ledger = ledgerOf('a');
  begin(ledger);
  finishTest(ledger, 'a', 'fail', { culprits: [second], finding: 'NO-PROGRESS' });
  expect(ledger.replacedParts()).toEqual([
    { task: second, fails: { test: 'a', summary: 'It broke.', finding: 'NO-PROGRESS' } },
  ]);
});

test('if no single part is at fault, a failure counts only if it recurs with references', () => {
  const ledger = ledgerOf('a', 'b', 'c');
  begin(ledger);
  expect([finishTest(ledger, 'a', 'fail', {}), finishTest(ledger, 'b', 'fail', {}), finishTest(ledger, 'c')]).toEqual([
    false,
    false,
    true,
  ]);
  expect(ledger.retryTiming()).toBe('later');
  ledger.finish({ kind: 'final', suiteLoadErrors: [] });
  expect(pendingTests(ledger)).toEqual(['a', 'b']);
  expect(begin(ledger)).toEqual([]);
  expect([finishTest(ledger, 'a', 'fail', {}), finishTest(ledger, 'b')]).toEqual([true, true]);
  expect(verdicts(ledger)).toEqual(['fail', 'pass', 'pass']);
  expect(describeReplacedSolutions({ standIns: ledger.replacedParts() })).toEqual([
    'Using the reference solution instead of your task-01, task-02: with your solutions combined, “b” fails. It broke. That costs no points here.',
  ]);
});

const thrownIn = (task: string): FailureFields => ({ location: { file: `/${task}.ts`, line: 1, column: 1 } });
const replacedTasks = (ledger: TestLedger): readonly string[] => ledger.replacedParts().map(({ task }) => task);

test('blames no other part for a failure that a part replaced later explains', () => {
  const ledger = ledgerOf('a', 'b');
  begin(ledger);
  finishTest(ledger, 'a', 'learner-error', thrownIn(first));
  finishTest(ledger, 'b', 'fail', { culprits: [second] });
  for (const name of ['b', 'a']) {
    expect(begin(ledger)).toEqual([first]);
    finishTest(ledger, name);
  }
  expect(replacedTasks(ledger)).toEqual([second]);
});

test.each([{}, { culprits: [first, second] }])('blames only the part that threw, if that is enough: %j', (facts) => {
  const ledger = ledgerOf('a');
  begin(ledger);
  finishTest(ledger, 'a', 'learner-error', { ...thrownIn(second), ...facts });
  expect(begin(ledger)).toEqual([first]);
  finishTest(ledger, 'a');
  expect(replacedTasks(ledger)).toEqual([second]);
});

test('falls back to references only if a test also fails without the part that threw', () => {
  const ledger = ledgerOf('a');
  begin(ledger);
  finishTest(ledger, 'a', 'learner-error', thrownIn(second));
  begin(ledger);
  expect(finishTest(ledger, 'a', 'fail', {})).toBe(false);
  expect(begin(ledger)).toEqual([]);
  expect(finishTest(ledger, 'a', 'fail', {})).toBe(true);
  expect(replacedTasks(ledger)).toEqual([]);
});

test('does not retry a failure caused by the graded file', () => {
  const ledger = ledgerOf('a', 'b');
  begin(ledger);
  expect(finishTest(ledger, 'a', 'fail', { culprits: [capstone] })).toBe(true);
  expect(
    finishTest(ledger, 'b', 'learner-error', { atLoad: true, location: { file: '/part.ts', line: 1, column: 1 } }),
  ).toBe(true);
  expect(verdicts(ledger)).toEqual(['fail', 'learner-error']);
  expect(ledger.replacedParts()).toEqual([]);
});

test('retries if an earlier part fails to load or hangs', () => {
  const loading = ledgerOf('a');
  begin(loading);
  expect(
    finishTest(loading, 'a', 'learner-error', { atLoad: true, location: { file: `/${first}.ts`, line: 1, column: 1 } }),
  ).toBe(false);
  expect(begin(loading)).toEqual([second]);

  const hanging = ledgerOf('a', 'b');
  begin(hanging);
  hanging.record({ kind: 'test', unit: 0, suite: 'cluster', line: { kind: 'start', test: 'a' } });
  hanging.recordAbnormalExit({ kind: 'silent', output: '' });
  expect(begin(hanging)).toEqual([]);
  expect(pendingTests(hanging)).toEqual(['a', 'b']);
  // With only references around it, the graded file must be the cause.
  hanging.record({ kind: 'test', unit: 0, suite: 'cluster', line: { kind: 'start', test: 'a' } });
  hanging.recordAbnormalExit({ kind: 'silent', output: '' });
  expect(verdicts(hanging)).toEqual(['timeout', 'not-run']);
  expect(pendingTests(hanging)).toEqual(['b']);
});

test('replaces only the part in which a hang was located', () => {
  const hangsAt = (file: string): TestLedger => {
    const ledger = ledgerOf('a', 'b');
    begin(ledger);
    ledger.record({ kind: 'test', unit: 0, suite: 'cluster', line: { kind: 'start', test: 'a' } });
    ledger.recordAbnormalExit({ kind: 'silent', output: '', hangReport: { location: { file, line: 1, column: 1 } } });
    return ledger;
  };
  expect(begin(hangsAt(`/${first}.ts`))).toEqual([second]);
  expect(verdicts(hangsAt('/part.ts'))).toEqual(['timeout', 'not-run']);
});

test('retries a failing table only if its test has also run a cluster', () => {
  const isFinal = (reach: Record<string, number>): boolean => {
    const ledger = ledgerOf('a');
    begin(ledger);
    const failure = { summary: '', rows: [{ name: 'a row' }] };
    const line = {
      kind: 'end',
      test: 'a',
      verdict: 'fail',
      runs: 1,
      events: 1,
      reach,
      failure: fakeFailure(failure),
    } as const;
    return ledger.record({ kind: 'test', unit: 0, suite: 'cluster', line });
  };
  expect([isFinal({}), isFinal({ rows: 3 }), isFinal({ 'elections won': 1 })]).toEqual([true, true, false]);
});

test('settles the first unexplained failure with references before later steps run', () => {
  const ledger = ledgerOf('a1', 'b2');
  begin(ledger);
  finishTest(ledger, 'a1', 'fail', {});
  expect([ledger.retryTiming(), begin(ledger), pendingTests(ledger)]).toEqual(['at once', [], ['a1']]);
  expect(finishTest(ledger, 'a1', 'fail', {})).toBe(true);
  ledger.finish({ kind: 'final', suiteLoadErrors: [] });
  expect([begin(ledger), pendingTests(ledger)]).toEqual([[first, second], ['b2']]);
  finishTest(ledger, 'b2');
  expect([verdicts(ledger), replacedTasks(ledger)]).toEqual([['fail', 'pass'], []]);
});

test('lets a later step single out the faulty part if the early retry passes', () => {
  const ledger = ledgerOf('a1', 'b2');
  begin(ledger);
  finishTest(ledger, 'a1', 'fail', {});
  begin(ledger);
  expect(finishTest(ledger, 'a1')).toBe(false);
  ledger.finish({ kind: 'final', suiteLoadErrors: [] });
  expect(begin(ledger)).toEqual([first, second]);
  finishTest(ledger, 'b2', 'fail', { culprits: [second] });
  for (const name of ['b2', 'a1']) {
    expect([begin(ledger), pendingTests(ledger)]).toEqual([[first], [name]]);
    finishTest(ledger, name);
  }
  expect([verdicts(ledger), replacedTasks(ledger)]).toEqual([['pass', 'pass'], [second]]);
});
