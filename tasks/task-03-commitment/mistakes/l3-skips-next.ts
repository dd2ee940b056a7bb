import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-SKIPS-NEXT',
  title: 'the entry right after commitIndex is not committed until a later entry is on a majority too',
  fix: 'Every index above commitIndex can be committed, so include commitIndex + 1 in your comparison or search.',
  step: 2,
};
