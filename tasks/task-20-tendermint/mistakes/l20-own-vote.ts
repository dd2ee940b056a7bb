import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-OWN-VOTE',
  step: 2,
  title: 'the validator does not count its own vote',
  symptom:
    'A validator needs the votes of all three other validators for a quorum. If one of the four is silent, the others never lock or decide a value.',
  why: "In the paper, a broadcast also reaches its sender. But ctx.broadcast sends only to the other validators, so no handler receives the validator's own vote.",
  hints: [
    'You prevote A, and so do two of the three other validators. How many prevotes for A are in your log?',
    "A quorum is more than two thirds of the voting power of all validators, including this one (Buchman, Kwon & Milosevic 2018, lines 36 and 49 of the paper's Algorithm 1).",
    'Where you sign and broadcast a message, also put it into the log from which you count votes. Then try the rules again, because your vote may complete a quorum.',
  ],
  source: 'Buchman, Kwon & Milosevic 2018, Algorithm 1, lines 36, 49',
};
