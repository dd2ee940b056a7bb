import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-CHOSEN-WHEN-PROPOSED',
  title: 'the proposer treats its value as chosen as soon as it proposes it',
  fix: 'Only send the requests here, and leave state.chosen alone. A rival can still make the acceptors reject them.',
  step: 2,
};
