import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-NOT-CANDIDATE',
  title: 'the server starts an election, but does not become a candidate',
  fix: "Set role to 'candidate' after you raise the term. A helper that adopts a term may set it to 'follower'.",
  step: 3,
};
