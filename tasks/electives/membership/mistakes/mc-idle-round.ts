import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-IDLE-ROUND',
  title: 'a round with nothing to copy does not end as a short round',
  fix: 'Compare matchIndex with the target in every call, whether or not anything has grown, and begin the next round at once after a slow one.',
  step: 5,
};
