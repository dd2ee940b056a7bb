import { narrowSizes, raftSizes } from '#harness/suite';

const allSizes = raftSizes(['MAJORITY', 'COMMIT-MONO', 'ANSWER'], {
  replies: true,
  // The matching log also starts with 1,100 unconfirmed entries, and the long search for a match is in task 1's code.
  excludes: ({ shape, lag }) => shape === 'short' && lag === 1100,
});

/** Task 1's code compares the logs, so here a follower only accepts or rejects. Sessions come in task 7. */
export const sizes = narrowSizes(allSizes, { shape: ['matching', 'short'], retryAfter: ['no retry'] });
