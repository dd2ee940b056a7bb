import { narrowSizes, raftSizes } from '#harness/suite';

/**
 * A state machine sees only committed entries, as a leader or a follower, and has no sessions yet. Nothing is committed
 * without a command.
 */
export const sizes = narrowSizes(raftSizes(['APPLY-ORDER', 'RESULT', 'REPLICAS', 'SMS']), {
  servers: [1, 3],
  shape: ['matching', 'longer'],
  crash: ['never', 'before the election'],
  commands: [1, 10],
  retryAfter: ['no retry'],
  clients: ['one'],
});
