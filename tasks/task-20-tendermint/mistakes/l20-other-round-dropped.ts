import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-OTHER-ROUND-DROPPED',
  title: 'a message is dropped because it is not for the current round',
  fix: "Store every message of this height under its own round, because it may count later, and a quorum of precommits decides in any round. Compare a proposal's signer with the proposer of the proposal's round, not of yours.",
  step: 2,
};
