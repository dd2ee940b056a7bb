import { describe, expect, test } from 'vitest';
import { raftCheckers } from '../../protocols/raft/checkers/index.ts';
import { reachOf } from '../suite/reach.ts';
import { raftNode } from '../../testing/harness/reference-parts.ts';
import { openWith } from '../../testing/harness/small-cluster.ts';
import { raftView } from '../../protocols/raft/view.ts';
import type { ProtocolView, Scenario } from './scenario.ts';
import { runScenario, type Run } from './simulation.ts';
import '../../protocols/index.ts';

/** Many kinds of fault, in a run short enough to repeat a hundred times. */
const heavyFaults: Scenario = {
  name: 'rough weather',
  servers: 3,
  network: { loss: 0.05, duplication: 0.05, late: 0.05 },
  faults: {
    kinds: ['crash', 'pause', 'split', 'isolate', 'one-way', 'bridge', 'flapping', 'slow-disk'],
    episodes: 3,
    forMs: 800,
  },
  workload: { everyMs: 50, command: (count) => ({ command: { op: 'put', key: `k${count}`, value: count } }) },
  settleWithinMs: 5000,
};

function run(seed: number, exchangeStates = false, scenario = heavyFaults): Promise<Run> {
  const program = raftNode();
  return runScenario({
    scenario,
    seed,
    open: openWith(program),
    protocol: raftView as unknown as ProtocolView,
    checkers: Object.values(raftCheckers),
    exchangeStates,
  });
}

describe('the same scenario and seed', () => {
  test('give the same trace hash in a hundred runs', async () => {
    const hashes = new Set<string>();
    for (let i = 0; i < 100; i++) hashes.add((await run(7)).trace.hash());
    expect(hashes.size).toBe(1);
  });

  test('give the same hash when states are replaced by copies before each event', async () => {
    for (let seed = 1; seed <= 10; seed++) {
      expect((await run(seed, true)).trace.hash()).toBe((await run(seed)).trace.hash());
    }
  });
});

test('different seeds give different runs', async () => {
  const hashes = new Set<string>();
  for (let seed = 1; seed <= 10; seed++) hashes.add((await run(seed)).trace.hash());
  expect(hashes.size).toBe(10);
});

test('the reference Raft violates no rule under heavy faults, and the runs cover the key situations', async () => {
  const reached: Record<string, number> = {};
  for (let seed = 1; seed <= 15; seed++) {
    const result = await run(seed, false, {
      ...heavyFaults,
      servers: 5,
      faults: { ...heavyFaults.faults, kinds: heavyFaults.faults?.kinds ?? [], episodes: 6, forMs: 2000 },
    });
    expect(result.broken?.violation ?? result.error ?? result.exceeded, `seed ${seed}`).toBeUndefined();
    for (const [name, times] of Object.entries(reachOf(result.trace.events)))
      reached[name] = (reached[name] ?? 0) + times;
  }
  for (const name of [
    'elections won',
    'commits by a leader',
    'truncations',
    'refusals',
    'crashes',
    'crashes between effects',
    'restarts',
    'pauses',
    'partitions',
    'messages lost',
    'messages doubled',
  ]) {
    expect(reached[name] ?? 0, name).toBeGreaterThan(0);
  }
});
