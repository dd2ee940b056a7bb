import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-WRONG-VOTE-BALLOT',
  title: 'the reported acceptedN is a promised ballot, instead of the ballot of the last vote',
  fix: 'Pass on acceptedN unchanged. Phase 2 picks a value by the ballot under which it was accepted, and a promise is not a vote.',
  step: 3,
};
