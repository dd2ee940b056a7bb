import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-OLD-SNAPSHOT-IGNORED',
  title: 'a snapshot with nothing new does not make the server a follower, or its higher term is not saved',
  fix: 'Handle the role and the term first, and persist a higher term at once. Only then return if the snapshot has nothing new.',
  step: 7,
};
