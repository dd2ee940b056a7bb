import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-LAST-SLOT-SKIPPED',
  title: 'the new leader does not propose in every slot up to the highest reported one',
  fix: 'Find the highest reported slot with Math.max, and include it. sort() without a comparison function puts 10 before 9.',
  step: 4,
};
