import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-WAITER-TERM',
  title: "the waiter's term is not the term of its command's entry",
  fix: "Use state.currentTerm, which is the term that the new entry gets. Don't take it from the client's message or from an older entry.",
  step: 2,
};
