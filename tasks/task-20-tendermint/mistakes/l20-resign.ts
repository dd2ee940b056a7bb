import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-RESIGN',
  step: 1,
  title:
    'a message is sent before it is saved, or its step is not kept, so the validator can vote twice after a restart',
  symptom:
    'A validator prevotes, crashes, restarts, and prevotes something else in the same round. It has now equivocated. Together with one Byzantine validator, that is more faults than four validators tolerate.',
  why: 'The code sends the vote before persisting it, never persists it, or begins the round again after a restart. The bug shows only when a validator crashes.',
  hints: [
    'Your validator crashes right after it has sent its prevote. What is on disk then? And what does it do after the restart, when another proposal arrives for the same round?',
    'A validator signs at most one prevote and one precommit per height and round, even across restarts. So it persists what it has signed before sending it (CometBFT specification; Buchman, Kwon & Milosevic 2018, §2.1).',
    'Keep this order: set step, store the signed message in state.signed, ctx.persist(), ctx.broadcast. Never set step back within a round, not even after a restart.',
  ],
  source: 'CometBFT specification, last signed state',
  signals: [
    {
      kind: 'trace',
      weight: 4,
      says: 'after a restart, a validator signed a message that conflicts with an earlier one',
      seen: ({ tendermint }) => tendermint.contradictions.some(({ isRestarted }) => isRestarted),
    },
  ],
};
