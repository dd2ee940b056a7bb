import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { openWith } from '../../bench/testing/small-cluster.ts';
import type { Scenario } from '../../harness/cluster/scenario.ts';
import { runScenario } from '../../harness/cluster/simulation.ts';
import { randomFor, shuffled } from '../../harness/kernel/random.ts';
import type { LoadedModule } from '../../harness/protocol/kit.ts';
import { checkersNamed, kitOf, taskOf } from '../../harness/protocol/known.ts';
import { designsIn } from '../../pipeline/designs-in.ts';
import '../index.ts';

// `grade dev check` has task 10's suites judge such mixes, which takes minutes. This is enough to notice a design that works in no whole node.

const root = fileURLToPath(new URL('../../..', import.meta.url));
const kit = kitOf('snapshots');
const checkers = checkersNamed(['DUR', 'COMMIT-MONO', 'MATCH-SOUND', 'SNAPSHOT', 'LM', 'ES', 'LC', 'SMS', 'APPLY-ORDER', 'RESULT', 'REPLICAS']);

const scenario: Scenario = {
  name: 'servers fall behind, by a little and beyond a snapshot',
  servers: 3,
  network: { loss: 0.03, duplication: 0.05, late: 0.03 },
  faults: { kinds: ['crash', 'split', 'isolate', 'slow-disk', 'slow-machine'], episodes: 4, forMs: 2000 },
  workload: { everyMs: 50, command: (count) => ({ command: { op: 'put', key: `k${count % 3}`, value: count } }) },
  settleWithinMs: 20_000,
};

/** A design of each part; each design is in some mix. */
function mixesBy(seed: number) {
  const choices = kit.partsWith('snapshots').map((part) => shuffled([...(designsIn(root, taskOf(part)) ?? [])], randomFor(seed, part)).map(([name, file]) => ({ part, name, file })));
  const count = Math.max(...choices.map(({ length }) => length));
  return Array.from({ length: count }, (_, nth) => choices.flatMap((designs) => designs[nth % designs.length] ?? []));
}

const mixes = [1, 2, 3, 4, 5].flatMap(mixesBy);

test.each(mixes.map((mix, i) => [mix.map(({ name }) => name).join(', '), mix, i + 1] as const))('a node works that is made of %s', async (_name, mix, seed) => {
  const parts = await Promise.all(mix.map(async ({ part, file }) => [part, (await import(file)) as LoadedModule] as const));
  const { broken, error, ceiling } = await runScenario({ scenario, seed, open: openWith(kit.programOf(Object.fromEntries(parts))), protocol: kit.view, checkers });
  expect(broken?.violation ?? error?.fault ?? ceiling).toBeUndefined();
});
