import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-FIRST-PROMISE',
  title: "a vote is compared only with its acceptor's first promise",
  fix: 'Look at all earlier promises of that acceptor, or keep the highest one. Any of them can forbid the vote.',
  step: 1,
};
