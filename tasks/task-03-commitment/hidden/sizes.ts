import { narrowSizes, raftSizes } from '#harness/suite';

/** The commit rule sees only the leader's log and matchIndex. To it, a follower under repair is like one that is down. */
export const sizes = narrowSizes(raftSizes(['MAJORITY', 'COMMIT-MONO']), {
  shape: ['matching'],
  crash: ['never', 'before the election'],
  commands: [0, 1, 10],
  retryAfter: ['no retry'],
  clients: ['one'],
});
