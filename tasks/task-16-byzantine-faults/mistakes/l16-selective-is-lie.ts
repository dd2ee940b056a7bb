import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-SELECTIVE-IS-LIE',
  title: 'a selective server counts as Byzantine, although it only skips messages',
  fix: 'Treat selective as an omission, like silent. Everything that it does send is true.',
  step: 7,
};
