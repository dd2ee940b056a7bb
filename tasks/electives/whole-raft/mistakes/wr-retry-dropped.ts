import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-RETRY-DROPPED',
  title:
    'the leader ignores a retry because it once appended that request, although another leader has overwritten the entry',
  fix: 'Append every retry, and recognize duplicates when you apply them. An appended entry may never be committed.',
  step: 4,
};
