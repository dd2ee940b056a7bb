import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-VERDICT-LOST',
  title: 'no violation is ever returned, whatever the history',
  fix: 'Return the violation from checkTrace itself, as soon as you find it. A return inside a forEach callback leaves only the callback, so use a for loop.',
  step: 1,
};
