import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L20-SKIP-UNLOCKS',
  title: 'a skip to a later round clears the lock',
  fix: 'Keep the lock however a round begins. The locked value may have been decided in the round that you leave.',
  step: 4,
};
