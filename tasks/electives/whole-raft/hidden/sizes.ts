// The sizes at which a server must work. Each of the lesson's steps 2 to 5 has a table of its own, which asks for
// nothing that a later step adds.
//
// No test knows the format of the learner's state, so every entry must be simulated. That is affordable for 1,100
// entries only in the smallest cluster that can show their effect. Likewise, 130 requests that each cause their own
// messages go to at most three servers, which leaves out no pair of values.

import { LARGE_COUNTS, narrowSizes, type SizeTable } from '#harness/suite';
import { BURST_MAX, distantRetry, laggingMinority } from './backlog-scenarios.ts';
import { checkers, checkersWithDisks } from './checks.ts';
import { crashAfterEachKindOfWrite, LOG_SHAPES } from './last-write-scenarios.ts';

const CLUSTER_SIZES = [1, 2, 3, 4, 5, 6, 7] as const;
const CLIENT_KINDS = ['many', 'one'] as const;

/** Results mostly differ after a faulty snapshot, which an earlier step should not be blamed for. */
const isEarlyChecker = (name: string): boolean => name !== 'SAME-RESULT';

const replicationAxes = {
  servers: CLUSTER_SIZES,
  lag: LARGE_COUNTS,
  clients: CLIENT_KINDS,
  /** What arrives while the lagging servers catch up. */
  traffic: ['none', 'burst'],
} as const;

export const replicationSizes: SizeTable<typeof replicationAxes> = {
  axes: replicationAxes,
  checkers: checkers.filter(isEarlyChecker),
  isPossible: ({ servers, lag, clients, traffic }) => {
    const isCheap = clients === 'many' && traffic === 'none';
    return lag > BURST_MAX ? isCheap && servers === 3 : isCheap || servers <= 3 || lag < BURST_MAX;
  },
  scenarioAt: laggingMinority,
};

/** A log's length is left out, because `retrySizes` restarts from long logs. */
const crashAxes = { servers: CLUSTER_SIZES, log: LOG_SHAPES, values: ['small', 'large'] } as const;

const crashSizes: SizeTable<typeof crashAxes> = {
  axes: crashAxes,
  checkers: checkersWithDisks.filter(isEarlyChecker),
  // In the other shapes, a majority goes on without the server.
  isPossible: ({ servers, log }) => log === 'matching' || servers >= 3,
  scenarioAt: crashAfterEachKindOfWrite,
};

export const recoverySizes = narrowSizes(crashSizes, { values: ['small'] });

const retryAxes = {
  /** Sessions work alike in every cluster that has followers. */
  servers: [1, 3],
  /** The writes between a request and its retry. With many clients, each opens a session. */
  writes: LARGE_COUNTS,
  clients: CLIENT_KINDS,
} as const;

export const retrySizes: SizeTable<typeof retryAxes> = {
  axes: retryAxes,
  // The other tables have the remaining checkers, which are slow with many clients.
  checkers: ['REPORTED-SMS'],
  isPossible: ({ servers, writes, clients }) => writes <= BURST_MAX || (clients === 'many' && servers === 1),
  scenarioAt: distantRetry,
};

/** A server saves a snapshot alike in a cluster of any size. */
export const snapshotSizes = narrowSizes(
  { ...crashSizes, checkers: checkersWithDisks },
  { servers: [1, 3], log: ['matching', 'short', 'conflicting'], values: ['large'] },
);
