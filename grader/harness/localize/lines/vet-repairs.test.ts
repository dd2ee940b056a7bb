import { expect, test } from 'vitest';
import type { CodeHost } from '../../cluster/code-host.ts';
import type { CaseLog, LoggedRun } from './case-log.ts';
import { Experiments } from './experiments.ts';
import type { ProbePlan } from './probes.ts';
import { vetRepairs } from './vet-repairs.ts';

/** A passing run, and the probe whose repair makes it fail. */
interface RunSpec {
  readonly events: number;
  readonly brokenBy?: number | 'probes alone';
}

/** Vets repairs of probes 0 and 1, and returns whether each remaining one is harmless. */
async function vet(specs: readonly RunSpec[], log: Partial<CaseLog> = {}): Promise<unknown> {
  let plan: ProbePlan | undefined;
  const report = { hits: 0, steps: 0, reached: new Map([0, 1].map((id) => [id, []])), substitutes: new Map(), log: [] };
  const callPure = (_instance: number, { args }: { args: readonly ProbePlan[] }): unknown => {
    [plan] = args;
    return { result: report };
  };
  const passedRuns = specs.map(({ events, brokenBy = -1 }): LoggedRun => {
    const fails = (): boolean => brokenBy === 'probes alone' || plan?.intervention?.probe === brokenBy;
    return { events, reproduce: () => Promise.resolve({ steps: [], ...(fails() && { failure: 'LIVE' }) }) };
  });
  const probes = [1, 2].map((line) => ({ line, kind: 'statement', function: 'send' }) as const);
  const vetted = await vetRepairs(
    new Experiments({ callPure } as unknown as CodeHost, probes),
    { rows: [], failedTests: [], passedRuns, priorityOf: () => ({}), ...log },
    [0, 1].map((probe) => ({ probe, change: 'skip', fixedCaseCount: 1 })),
  );
  return Object.fromEntries(vetted.map(({ probe, isHarmless }) => [probe, isHarmless]));
}

test('drops a repair that breaks any passing run', async () => {
  expect(await vet([{ events: 10 }, { events: 20 }, { events: 500, brokenBy: 0 }])).toEqual({ 1: true });
});

test('calls no repair harmless if a run exceeds the budget, but still tries the short ones', async () => {
  expect(await vet([{ events: 1_000_000 }, { events: 10, brokenBy: 1 }])).toEqual({ 0: false });
});

test('calls no repair harmless if the log lacks other suites', async () => {
  expect(await vet([{ events: 10 }], { isPartial: true })).toEqual({ 0: false, 1: false });
});

test('ignores a run that the instrumented code fails without any repair', async () => {
  expect(await vet([{ events: 10, brokenBy: 'probes alone' }])).toEqual({ 0: true, 1: true });
});
