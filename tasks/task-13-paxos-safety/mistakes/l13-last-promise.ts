import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-LAST-PROMISE',
  title: "a vote is compared only with its acceptor's last promise, instead of with the highest one",
  fix: 'Keep the highest promise of each acceptor, or look at all its earlier promises. A lower promise does not cancel a higher one.',
  step: 1,
};
