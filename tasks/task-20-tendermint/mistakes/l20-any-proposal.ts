import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-ANY-PROPOSAL',
  title: "the validator prevotes on a proposal that is not from its round's proposer, or is for another round",
  symptom: 'Validators prevote for different values in one round, so no value gets a quorum.',
  why: 'A proposal with a valid signature looks trustworthy. But any validator can sign one, and one for a later round can arrive early.',
  hints: [
    'Who signed the proposal on which your validator prevotes, and for which round? Which of your lines checks each of those?',
    "The paper's line 22 applies only to a proposal for the current height and round, from the proposer of that round (Buchman, Kwon & Milosevic 2018, Algorithm 1).",
    'Ignore a proposal unless its signer is ctx.proposer for its height and round. Store it under its own round, and prevote only on the one stored for state.round.',
  ],
  source: 'Buchman, Kwon & Milosevic 2018, Algorithm 1, line 22',
  step: 1,
};
