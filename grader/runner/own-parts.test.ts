import { expect, test } from 'vitest';
import type { Failure } from '../harness/suite/outcome.ts';
import type { Verdict } from '../results/model.ts';
import { standInsOf } from '../report/views/view.ts';
import { createLedger, type Ledger } from './ledger.ts';

const first = 'task-01-first';
const second = 'task-02-second';
const capstone = 'task-03-capstone';
const own = Object.fromEntries([first, second].map((task) => [task, { file: `/${task}.ts`, url: '' }]));

function ledgerOf(...names: string[]): Ledger {
  const tests = names.map((name) => ({ name, suite: 'cluster', points: 1, source: 'Raft §5' }));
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
  return createLedger(0, capstone, manifest, { stopsMax: 2, silenceMsMax: 10_000 });
}

/** Tells how a test ended; answers whether that counts. */
function end(
  ledger: Ledger,
  name: string,
  verdict: Exclude<Verdict, 'not-run'> = 'pass',
  failure?: Partial<Failure>,
): boolean {
  ledger.record({ kind: 'test', unit: 0, suite: 'cluster', line: { kind: 'start', test: name } });
  const line = {
    kind: 'end',
    test: name,
    verdict,
    runs: 1,
    events: 1,
    ...(failure && { failure: { summary: 'It broke.', ...failure } }),
  } as const;
  return ledger.record({ kind: 'test', unit: 0, suite: 'cluster', line });
}

const begin = (ledger: Ledger): readonly string[] => Object.keys(ledger.begin(own));
const open = (ledger: Ledger): readonly string[] => ledger.pending().flatMap(({ tests }) => tests);
const verdicts = (ledger: Ledger): readonly string[] => ledger.results().map(({ verdict }) => verdict);

test('an earlier part that breaks a capstone is replaced by its reference, at once and for all its tests', () => {
  const ledger = ledgerOf('a', 'b');
  expect(begin(ledger)).toEqual([first, second]);
  expect(end(ledger, 'a', 'fail', { culprits: [second] })).toBe(false);
  expect(ledger.again()).toBe('at once');
  // What the process at work still says of the old part is no news.
  expect(end(ledger, 'b', 'fail', { culprits: [second] })).toBe(false);
  expect(begin(ledger)).toEqual([first]);
  expect(open(ledger)).toEqual(['a', 'b']);
  expect([end(ledger, 'a'), end(ledger, 'b')]).toEqual([true, true]);
  expect(verdicts(ledger)).toEqual(['pass', 'pass']);
  expect(ledger.standIns()).toEqual([{ task: second, fails: { test: 'a', summary: 'It broke.' } }]);
  expect(standInsOf({ standIns: ledger.standIns() })).toEqual([
    'The reference stands in for your task-02: with that part, “a” fails. It broke. That costs no points here.',
  ]);
});

test('where no part alone is at fault, the test counts when it has failed with references too', () => {
  const ledger = ledgerOf('a', 'b', 'c');
  begin(ledger);
  expect([end(ledger, 'a', 'fail', {}), end(ledger, 'b', 'fail', {}), end(ledger, 'c')]).toEqual([false, false, true]);
  expect(ledger.again()).toBe('later');
  ledger.finish({ kind: 'over', broken: [] });
  expect(open(ledger)).toEqual(['a', 'b']);
  expect(begin(ledger)).toEqual([]);
  expect([end(ledger, 'a', 'fail', {}), end(ledger, 'b')]).toEqual([true, true]);
  expect(verdicts(ledger)).toEqual(['fail', 'pass', 'pass']);
  expect(standInsOf({ standIns: ledger.standIns() })).toEqual([
    'The reference stands in for your task-01, task-02: with these together, “b” fails. It broke. That costs no points here.',
  ]);
});

test('a mistake in the graded file counts as it is', () => {
  const ledger = ledgerOf('a', 'b');
  begin(ledger);
  expect(end(ledger, 'a', 'fail', { culprits: [capstone] })).toBe(true);
  expect(end(ledger, 'b', 'learner-error', { atLoad: true, location: { file: '/part.ts', line: 1, column: 1 } })).toBe(
    true,
  );
  expect(verdicts(ledger)).toEqual(['fail', 'learner-error']);
  expect(ledger.standIns()).toEqual([]);
});

test('a part that can not be loaded, or hangs, costs nothing either', () => {
  const loading = ledgerOf('a');
  begin(loading);
  expect(
    end(loading, 'a', 'learner-error', { atLoad: true, location: { file: `/${first}.ts`, line: 1, column: 1 } }),
  ).toBe(false);
  expect(begin(loading)).toEqual([second]);

  const hanging = ledgerOf('a', 'b');
  begin(hanging);
  hanging.record({ kind: 'test', unit: 0, suite: 'cluster', line: { kind: 'start', test: 'a' } });
  hanging.blame({ kind: 'silent', output: '' });
  expect(begin(hanging)).toEqual([]);
  expect(open(hanging)).toEqual(['a', 'b']);
  // Now it can only be the graded file.
  hanging.record({ kind: 'test', unit: 0, suite: 'cluster', line: { kind: 'start', test: 'a' } });
  hanging.blame({ kind: 'silent', output: '' });
  expect(verdicts(hanging)).toEqual(['timeout', 'not-run']);
  expect(open(hanging)).toEqual(['b']);
});

test('where a hang was found in one of the parts, only that one is replaced', () => {
  const hangsAt = (file: string): Ledger => {
    const ledger = ledgerOf('a', 'b');
    begin(ledger);
    ledger.record({ kind: 'test', unit: 0, suite: 'cluster', line: { kind: 'start', test: 'a' } });
    ledger.blame({ kind: 'silent', output: '', stuck: { location: { file, line: 1, column: 1 } } });
    return ledger;
  };
  expect(begin(hangsAt(`/${first}.ts`))).toEqual([second]);
  expect(verdicts(hangsAt('/part.ts'))).toEqual(['timeout', 'not-run']);
});
