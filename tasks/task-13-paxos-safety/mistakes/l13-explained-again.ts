import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-EXPLAINED-AGAIN',
  title: 'a repeated proposal is explained, instead of only the first one of its ballot',
  fix: 'Keep a Set of all the ballots that you have explained, and skip their later proposals. A resent request carries a value that was picked earlier.',
  step: 4,
};
