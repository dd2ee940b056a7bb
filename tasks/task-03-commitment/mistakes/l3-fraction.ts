import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-FRACTION',
  title: 'no index is found if the number of servers is odd, as if a position in the list were not a whole number',
  fix: 'Round with Math.floor(voters.length / 2). Division in JavaScript keeps the fraction, and a position such as 2.5 reads undefined.',
  step: 1,
};
