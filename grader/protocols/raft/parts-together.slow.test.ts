import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { buildMixes } from '../../teaching/authoring/variants.ts';
import { openWith } from '../../testing/harness/small-cluster.ts';
import type { Scenario } from '../../harness/cluster/scenario.ts';
import { runScenario } from '../../harness/cluster/simulation.ts';
import type { LoadedModule } from '../../harness/protocol/node-factory.ts';
import { checkersNamed, nodeFactoryOf, taskOf } from '../../harness/protocol/registry.ts';
import { discover } from '../../grading/workbook/discover.ts';
import '../index.ts';

// A quick check that alternative designs of different tasks work together. `grade dev check` runs task 10's full suites
// on such mixes, which takes minutes.

const root = fileURLToPath(new URL('../../..', import.meta.url));
const factory = nodeFactoryOf('snapshots');
const checkers = checkersNamed([
  'DUR',
  'COMMIT-MONO',
  'MATCH-SOUND',
  'SNAPSHOT',
  'LM',
  'ES',
  'LC',
  'SMS',
  'APPLY-ORDER',
  'RESULT',
  'REPLICAS',
]);

const scenario: Scenario = {
  name: 'servers fall behind, by a little and beyond a snapshot',
  servers: 3,
  network: { loss: 0.03, duplication: 0.05, late: 0.03 },
  faults: { kinds: ['crash', 'split', 'isolate', 'slow-disk', 'slow-machine'], episodes: 4, forMs: 2000 },
  workload: { everyMs: 50, command: (count) => ({ command: { op: 'put', key: `k${count % 3}`, value: count } }) },
  settleWithinMs: 20_000,
};

const capstones = (await discover(root)).tasks.filter(({ id }) => id === taskOf('store'));
const mixes = capstones.flatMap((capstone) => [1, 2, 3, 4, 5].flatMap((seed) => buildMixes(root, capstone, seed)));

test.each(mixes.map(({ design, task }, i) => [design, task.own ?? [], i + 1] as const))(
  'a node built from %s is safe and live',
  async (_name, mix, seed) => {
    const parts = await Promise.all(
      mix.map(async ({ manifest, submission }) => [manifest.part, (await import(submission)) as LoadedModule] as const),
    );
    const { broken, error, exceeded } = await runScenario({
      scenario,
      seed,
      open: openWith(factory.programOf(Object.fromEntries(parts))),
      protocol: factory.view,
      checkers,
    });
    expect(broken?.violation ?? error?.fault ?? exceeded).toBeUndefined();
  },
);
