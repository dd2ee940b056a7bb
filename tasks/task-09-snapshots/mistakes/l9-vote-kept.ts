import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-VOTE-KEPT',
  title: 'votedFor is kept when a snapshot brings a higher term',
  fix: 'Set votedFor to null together with the new term. Compare the terms before you assign currentTerm.',
  step: 6,
};
