import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-LOWER-FORCERS',
  title: 'forcedBy lists acceptors that reported a vote below the highest reported ballot',
  fix: 'Find the highest acceptedN as a number, and list only the acceptors that report it. A lower vote does not force the value, even if its value is the same.',
  step: 4,
};
