import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L18-SAME-VOTE-TWICE',
  title: "the returned evidence doesn't hold the two conflicting votes as they were signed",
  fix: 'Store the whole signed vote, and return the stored one and the new one unchanged. Other replicas must be able to verify both.',
  step: 1,
};
