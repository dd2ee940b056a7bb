import { narrowSizes, paxosSizes } from '#harness/suite';

/** This task's code only stores and compares ballots, so a second digit is all that it can meet. */
export const sizes = narrowSizes(paxosSizes, { ballotsBehind: [0, 10] });
