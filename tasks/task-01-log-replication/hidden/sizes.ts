import { narrowSizes, raftSizes } from '#harness/suite';

// With a fixed delay, replies arrive in order. Step 6 deals with those that don't.
const allSizes = raftSizes(['MATCH-SOUND', 'SMS'], { network: { delayMsMin: 2, delayMsMax: 2 } });

/** A leader doesn't look at a command's client. */
export const sizes = narrowSizes(allSizes, { retryAfter: ['no retry'], clients: ['one'] });
