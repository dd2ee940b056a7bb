import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-CURRENT-TERM',
  title:
    "the server's currentTerm decides whether a client gets the result, instead of the terms of its waiter and the entry",
  fix: "Compare waiter.term with applied.entry.term. state.currentTerm can be higher than both, or equal to the term of an entry that has replaced the client's.",
  step: 5,
  affects: ['onApplied'],
};
