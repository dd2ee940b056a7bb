import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-WRONG-VALID-ROUND',
  title: "the proposal's validRound is not the round in which its value had the quorum of prevotes",
  fix: 'Set state.validRound together with validValue, to the round of that quorum, and send it unchanged. The others look for the prevotes in exactly that round.',
  step: 5,
};
