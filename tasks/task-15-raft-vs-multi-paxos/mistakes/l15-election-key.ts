import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-ELECTION-KEY',
  title: 'elections are told apart only by their stamp, or only by their candidate',
  fix: 'Count the distinct pairs of from and attempt. Two candidates can try the same term, and one candidate can try several.',
  step: 4,
};
