import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-NEXT-INDEX',
  title: 'after a reply, nextIndex does not move past the snapshot',
  fix: 'Raise nextIndex to matchIndex + 1, after you have updated matchIndex. Otherwise the leader sends the same snapshot again.',
  step: 5,
};
