import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-STOPS-AFTER-SKIP',
  title: 'after it skips a repeated request, the replica stops executing, although the next number is committed',
  fix: 'Continue the loop after a skip, instead of leaving it. The next request may already be committed, and no further message may arrive.',
  step: 4,
};
