import { expect, test } from 'vitest';
import * as viewstamped from '../../../solutions/electives/viewstamped/viewstamped.ts';
import * as machine from '../../../solutions/task-04-state-machine/state-machine.ts';
import { openLive } from '../../harness/cluster/live-node.ts';
import { explore } from '../../harness/explore/explore.ts';
import type { Model } from '../../harness/explore/model.ts';
import { put } from '../raft/script.ts';
import { assembleViewstamped } from './assemble.ts';
import { vrCheckers } from './checkers.ts';

const forgottenMove = { type: 'StartViewChange', view: 1, crashVector: {} };

/** The defect that Michael et al. describe: replicas begin a view change, forget it, and recover into the old view. */
const model: Model = {
  name: 'S2 has forgotten its StartViewChange, which is still in the network',
  servers: 3,
  network: 'reordering',
  setup: [
    { do: 'fire', node: 'S2', timer: 'view' },
    { do: 'deliver', among: ['S2'] },
    { do: 'crash', node: 'S2' },
    { do: 'restart', node: 'S2' },
    { do: 'deliver' },
    { do: 'ask', node: 'S1', message: put('a') },
  ],
  may: [
    { do: 'inject', from: 'S2', to: 'S3', message: forgottenMove },
    { do: 'crash', nodes: ['S3'], times: 1 },
    { do: 'restart' },
  ],
  statesMax: 100_000,
};

const program = assembleViewstamped({ machine, viewstamped });

const search = (replica: typeof program) =>
  explore({ model, checkers: Object.values(vrCheckers), open: (init) => openLive(replica as never, init, []) });

test("without crash vectors, the paper's recovery loses a committed operation", async () => {
  const { found } = await search({
    ...program,
    fresh: (...identity) => ({ ...program.fresh(...identity), crashVector: {} }),
  });
  expect(JSON.stringify(found?.broken)).toContain('S2 is in view 1 but lacks operation 1');
});

test('with crash vectors, no order of the same events does', async () => {
  expect((await search(program)).verdict).toBe('complete');
});
