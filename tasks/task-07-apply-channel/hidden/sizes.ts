import { LARGE_COUNTS, narrowSizes, raftSizes } from '#harness/suite';

const allSizes = raftSizes(['APPLY-ORDER', 'RESULT', 'ANSWER'], { replies: true });

/**
 * The channel sees only committed entries, as a leader or a follower. Nothing is committed without a command. The
 * entries before a retry are a backlog too, so `lag` needs no other value.
 */
export const sizes = narrowSizes(allSizes, {
  servers: [1, 3],
  shape: ['matching'],
  lag: [10],
  crash: ['never', 'before the election'],
  commands: [1, 10, 130],
  retryAfter: LARGE_COUNTS,
});
