import { narrowSizes, raftSizes } from '#harness/suite';
import { expectRead } from './scenarios.ts';

const allSizes = raftSizes(['NO-OP', 'READ-INDEX'], {
  hasNoOp: true,
  replies: true,
  afterCatchUp: expectRead,
  // Only the leader's backlog matters, and each follower would apply it too.
  excludes: ({ servers, lag }) => servers > 1 && lag === 1100,
});

/** This code sees only the leader's own log, and the late votes of its followers. */
export const sizes = narrowSizes(allSizes, {
  servers: [1, 2, 3, 5],
  shape: ['matching'],
  crash: ['never'],
  commands: [0, 10],
  retryAfter: ['no retry'],
  clients: ['one'],
});
