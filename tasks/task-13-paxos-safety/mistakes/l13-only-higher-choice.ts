import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-ONLY-HIGHER-CHOICE',
  title: 'a second choice is noticed only if its ballot is higher than that of the first choice',
  fix: 'Compare a new choice with all earlier choices, whatever their ballots. A late vote can complete the majority of a lower ballot.',
  step: 2,
};
