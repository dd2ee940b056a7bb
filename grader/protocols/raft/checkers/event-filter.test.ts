import { beforeAll, expect, test } from 'vitest';
import { raftNode } from '../../../testing/harness/reference-parts.ts';
import { openWith } from '../../../testing/harness/small-cluster.ts';
import type { ProtocolView, Scenario } from '../../../harness/cluster/scenario.ts';
import { runScenario, type Run } from '../../../harness/cluster/simulation.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { sample } from '../../../testing/sample.ts';
import { raftView } from '../view.ts';
import { raftCheckers } from './index.ts';

const scenario: Scenario = {
  name: 'crashes, partitions, clients who ask again',
  servers: 3,
  network: { loss: 0.05, duplication: 0.05 },
  faults: { kinds: ['crash', 'pause', 'split', 'isolate'], episodes: 6, forMs: 3000 },
  workload: { everyMs: 40, command: (count) => ({ command: { op: 'put', key: `k${count % 3}`, value: count } }) },
};

const runs: Run[] = [];
beforeAll(async () => {
  for (const seed of sample([1, 2, 3]))
    runs.push(
      await runScenario({
        scenario,
        seed,
        open: openWith(raftNode()),
        protocol: raftView as unknown as ProtocolView,
        checkers: [],
      }),
    );
});

test.each(Object.entries(raftCheckers))('%s is unaffected by event kinds outside its filter', (_name, checker) => {
  let [included, excluded] = [0, 0];
  for (const { trace } of runs) {
    let memory = checker.start;
    for (const event of trace.events) {
      const next = checker.step(memory, event);
      expect(next).not.toBeInstanceOf(Broken);
      if (checker.hears?.includes(event.kind) === false) {
        excluded++;
        expect(next).toBe(memory);
      } else included++;
      memory = next;
    }
  }
  expect(included).toBeGreaterThan(0);
  expect(excluded).toBeGreaterThan(0);
});
