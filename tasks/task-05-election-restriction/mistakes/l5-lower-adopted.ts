import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-LOWER-ADOPTED',
  title: "the server takes over a request's term even if it is lower than its own",
  fix: 'Adopt a term only if it is higher than currentTerm, and reject a lower one. currentTerm never decreases.',
  step: 1,
};
