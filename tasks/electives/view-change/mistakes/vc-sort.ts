import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-SORT',
  title:
    'the views are not ranked as numbers from the highest down, so the replica misses the one that f + 1 have reached',
  fix: 'Sort with (a, b) => b - a, and take the view at index f. Without a comparison, sort treats numbers as text, and puts 10 before 9.',
  step: 4,
};
