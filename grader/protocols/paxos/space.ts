import { commonDimensions, type ConfigurationSpace } from '../../harness/suite/fuzz/space.ts';
import { edgeValues } from '../../harness/suite/fuzz/generators.ts';
import { propose } from './script.ts';
import { parseBallot } from './ballots.ts';
import type { AcceptorState } from './state.ts';
import { paxosInvariants } from './rules.ts';

const { links, disks, length, faultRate } = commonDimensions;

/** The clusters in which single-decree Paxos must work. The servers are the acceptors, and the clients the proposers. */
export const paxosSpace: ConfigurationSpace = {
  servers: [1, 2, 3, 3, 3, 4, 5, 5, 6, 11],
  // Partitions only separate servers, and acceptors don't talk to each other.
  faults: ['crash', 'reboot', 'power-cut', 'client-crash', 'pause', 'random-links', 'slow-disk', 'retry'],
  reportOf: ({ promised, acceptedN }: Partial<AcceptorState>) => ({
    term: parseBallot(promised)?.[0] ?? 0,
    isLeader: false,
    lastApplied: parseBallot(acceptedN)?.[0] ?? 0,
  }),
  rounds: {
    name: 'ballot',
    endedBy: 'retry',
    holds: ['write', 'incoming', 'outgoing'],
    isQuorum: (group, { servers }) => 2 * group.length > servers.length,
    repeatsRequests: true,
  },
  base: {
    checkers: paxosInvariants,
    // Without nacks, a proposer needs one attempt for each round that it is behind.
    settleWithinMs: 60_000,
    mustAnswer: true,
  },
  dimensions: {
    links,
    disks,
    length,
    faultRate: { ...faultRate, 'constant faults': { faultEveryMs: 25, forMs: 600 } },
    // Fewer than ten, because a solution may put C10 before or after C2, and the checkers assume one order.
    proposers: {
      'two proposers': { clients: 2 },
      'one proposer': { clients: 1 },
      'three proposers': { clients: 3 },
      'six proposers': { clients: 6 },
    },
    load: {
      'steady requests': { everyMs: 150 },
      'rare requests': { everyMs: 600 },
      'competing requests': { everyMs: 20, forMs: 600 },
    },
    values: {
      'distinct values': { command: (count) => propose(`v${count}`) },
      'two values': { command: (count) => propose(count % 3 === 0 ? 'b' : 'a') },
      'edge values': (_, random) => {
        const offset = random.between(0, edgeValues.length);
        return { command: (count) => propose(edgeValues[(offset + count) % edgeValues.length]) };
      },
    },
  },
};
