import { commonDimensions, type ConfigurationSpace } from '../../harness/suite/fuzz/space.ts';
import { raftSpace, reportOfRaft } from '../raft/space.ts';
import { increment } from './client.ts';
import { lockInvariants } from './rules.ts';

const { load: _load, ...dimensions } = commonDimensions;

/** The sizes include the storage server. */
export const lockSpace: ConfigurationSpace = {
  servers: [2, 4, 4, 4, 6],
  faults: [...raftSpace.faults, 'client-crash', 'retry'],
  reportOf: reportOfRaft,
  rounds: {
    name: 'term',
    endedBy: 'partition',
    holds: [],
    participants: (servers) => servers.slice(0, -1),
    repeatsRequests: true,
  },
  base: { checkers: lockInvariants, forMs: 2000, settleWithinMs: 30_000, mustAnswer: true },
  dimensions: {
    ...dimensions,
    clients: { 'two clients': { clients: 2 }, 'four clients': { clients: 4 } },
    locks: {
      'one lock': { command: () => increment('a') },
      'two locks': { command: (count) => increment(count % 3 === 0 ? 'b' : 'a') },
    },
  },
};
