import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-RETURNS-ZERO',
  title: 'the function returns 0 when it has nothing new to commit',
  fix: 'Return view.commitIndex on every path that commits nothing. The node stores your result, so 0 takes back all earlier commits.',
  step: 2,
};
