import { commonDimensions, type ConfigurationSpace } from '../../harness/suite/fuzz/space.ts';
import { put } from '../raft/script.ts';
import { vrInvariants } from './rules.ts';
import { isActivePrimary } from './normal-operation.ts';
import type { Replica } from './state.ts';

const { disks: _disks, ...dimensions } = commonDimensions;

/** There are no power cuts, which would end every run: the replicas have no disks. */
export const vrSpace: ConfigurationSpace = {
  servers: [3, 3, 3, 5, 5, 7],
  faults: ['crash', 'reboot', 'pause', 'split', 'isolate', 'one-way', 'bridge', 'flapping', 'random-links'],
  reportOf: (state, server) => {
    const replica = state as unknown as Replica;
    return { term: replica.view, isLeader: isActivePrimary(replica, server), lastApplied: replica.executed };
  },
  rounds: { name: 'view', endedBy: 'partition', holds: ['incoming', 'outgoing', 'timer'] },
  base: {
    checkers: vrInvariants,
    command: (count) => put(`x${count}`),
    forMs: 2400,
    faultEveryMs: 400,
    settleWithinMs: 20_000,
  },
  dimensions,
};
