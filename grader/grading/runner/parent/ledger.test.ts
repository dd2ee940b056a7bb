import { expect, test } from 'vitest';
import type { TestLine } from '../../../harness/suite/outcome.ts';
import { fakeFailure } from '../../../testing/fake-failure.ts';
import type { TaskManifest } from '../../results/model.ts';
import type { ChildExit } from '../backend.ts';
import { createLedger, type TestLedger } from './ledger.ts';

const timedOut: ChildExit = { kind: 'silent', output: '' };

const limits = { abnormalExitsMax: 2, heartbeatTimeoutMs: 10_000 };

function manifestOf(...names: string[]): TaskManifest {
  const tests = names.map((name) => ({ name, suite: 'unit', points: 1, source: 'Raft §5' }));
  return {
    title: 'T',
    subtrack: 'S',
    difficulty: 'advanced',
    concepts: [],
    needs: [],
    file: 'part.ts',
    part: 'commitment',
    exports: [],
    tests,
  };
}

const ledgerOf = (...names: string[]): TestLedger => createLedger(0, 'task-01-t', manifestOf(...names), limits);

function record(ledger: TestLedger, line: TestLine): void {
  ledger.record({ kind: 'test', unit: 0, suite: 'unit', line });
}

const start = (name: string): TestLine => ({ kind: 'start', test: name });
const pass = (name: string): TestLine => ({ kind: 'end', test: name, verdict: 'pass', runs: 1, events: 2 });
const verdicts = (ledger: TestLedger): readonly string[] => ledger.results().map(({ verdict }) => verdict);

test('a test passes only if it reports a pass', () => {
  const ledger = ledgerOf('a', 'b');
  record(ledger, start('a'));
  record(ledger, pass('a'));
  record(ledger, start('b'));
  expect(verdicts(ledger)).toEqual(['pass', 'not-run']);
  expect(ledger.pending()).toEqual([{ name: 'unit', tests: ['b'] }]);
});

test("keeps a test's first verdict", () => {
  const ledger = ledgerOf('a');
  record(ledger, {
    kind: 'end',
    test: 'a',
    verdict: 'fail',
    failure: fakeFailure({ summary: 'no' }),
    runs: 1,
    events: 1,
  });
  record(ledger, pass('a'));
  expect(verdicts(ledger)).toEqual(['fail']);
});

test('a timeout fails the running test and leaves the others pending', () => {
  const ledger = ledgerOf('a', 'b');
  record(ledger, start('a'));
  ledger.recordAbnormalExit(timedOut);
  expect(verdicts(ledger)).toEqual(['timeout', 'not-run']);
  expect(ledger.pending()).toEqual([{ name: 'unit', tests: ['b'] }]);
});

test('an exit between tests fails no test but counts towards the stop limit', () => {
  const ledger = ledgerOf('a', 'b', 'c');
  for (const name of ['a', 'b']) {
    record(ledger, start(name));
    record(ledger, pass(name));
    ledger.recordAbnormalExit(timedOut);
  }
  expect(verdicts(ledger)).toEqual(['pass', 'pass', 'not-run']);
  expect(ledger.pending()).toEqual([]);
});

test('an unlisted test is a suite error', () => {
  const ledger = ledgerOf('a');
  ledger.record({ kind: 'registered', unit: 0, suite: 'unit', test: 'z' });
  expect(ledger.suiteErrors()).toHaveLength(1);
});

test('with untilFailure, skips the remaining tests after a failure', () => {
  const ledger = createLedger(0, 'task-01-t', manifestOf('a', 'b', 'c'), { ...limits, untilFailure: true });
  record(ledger, pass('a'));
  expect(ledger.pending()).toEqual([{ name: 'unit', tests: ['b', 'c'] }]);
  record(ledger, { kind: 'end', test: 'b', verdict: 'fail', runs: 1, events: 1 });
  expect(verdicts(ledger)).toEqual(['pass', 'fail', 'not-run']);
  expect(ledger.pending()).toEqual([]);
});

test("with untilFailureInStep, only that step's failure skips the remaining tests", () => {
  const manifest = manifestOf('a', 'b', 'c');
  const tests = manifest.tests.map((one, i) => ({ ...one, step: Math.min(i + 1, 2) }));
  const ledger = createLedger(0, 'task-01-t', { ...manifest, tests }, { ...limits, untilFailureInStep: 2 });
  for (const name of ['a', 'b']) record(ledger, { kind: 'end', test: name, verdict: 'fail', runs: 1, events: 1 });
  expect(verdicts(ledger)).toEqual(['fail', 'fail', 'not-run']);
  expect(ledger.pending()).toEqual([]);
});

test('keeps the verdict if the process dies during the cause search', () => {
  const ledger = ledgerOf('a', 'b');
  record(ledger, start('a'));
  record(ledger, { kind: 'ended', test: 'a', verdict: 'fail', failure: fakeFailure({ summary: 'two leaders' }) });
  ledger.recordAbnormalExit(timedOut);
  expect(ledger.results().map(({ verdict, failure }) => [verdict, failure?.summary])).toEqual([
    ['fail', 'two leaders'],
    ['not-run', undefined],
  ]);
  expect(ledger.diedInCauseSearch()).toBe(true);
});
