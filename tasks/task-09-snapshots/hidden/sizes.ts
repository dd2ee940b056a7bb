import { narrowSizes, raftSizes } from '#harness/suite';

const checkers = ['DUR', 'MATCH-SOUND', 'SNAPSHOT', 'COMMIT-MONO', 'SMS', 'APPLY-ORDER', 'RESULT', 'ANSWER'];

const allSizes = raftSizes(checkers, {
  hasNoOp: true,
  replies: true,
  // A snapshot's format is the learner's, so it can't be built: each server would apply and compact 1,100 entries.
  excludes: ({ shape, lag }) => lag === 1100 && (shape === 'matching' || shape === 'short'),
});

/**
 * A cluster's size matters only for the number of snapshots in transit. A long burst is compacted like a lag. A retry
 * after 1,100 entries would copy the sessions into hundreds of snapshots.
 */
export const sizes = narrowSizes(allSizes, {
  servers: [1, 2, 3, 5],
  commands: [0, 10],
  retryAfter: ['no retry', 10, 130],
});

/** For runs whose logs are all short, and which therefore keep the order of the shapes. */
const unsortedTable = { ...allSizes, costOf: () => 0 };

/** Pairs of values don't ensure that a crash comes during a snapshot's installation, so each shape gets such a run. */
export const interruptedInstalls = narrowSizes(unsortedTable, {
  servers: [3],
  lag: [10],
  crash: ['after each write'],
  commands: [10],
  retryAfter: [10],
  clients: ['one'],
});
