import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-FALSY-CHOSEN',
  title: 'a value such as 0, "" or null counts as no vote, or as not chosen yet',
  fix: 'Never test a value itself. Compare state.chosen with null, not its v, and count the stored votes with isEqual alone.',
  step: 4,
};
