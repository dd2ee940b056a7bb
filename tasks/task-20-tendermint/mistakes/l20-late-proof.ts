import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-LATE-PROOF',
  title: 'a prevote from an earlier round is dropped or triggers no rule, although it may complete the proof',
  fix: 'Store the prevotes of every round of this height, and try all rules after each. The proof can arrive after the proposal.',
  step: 6,
};
