import { narrowSizes, raftSizes } from '#harness/suite';

const allSizes = raftSizes(['DUR', 'MATCH-SOUND', 'COMMIT-MONO', 'SMS'], { skipsProbes: true });

/** A follower sees commands only as entries, so a long burst is like a lag. It doesn't look at their clients. */
export const sizes = narrowSizes(allSizes, { commands: [0, 1, 10], retryAfter: ['no retry'], clients: ['one'] });
