import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-NO-WAITER',
  title: 'a command is appended, but its client gets no waiter',
  fix: "Push { index, term, request: ctx.request } to state.waiting, unless ctx.request is undefined. Without it, nothing links the entry's result to the client.",
  step: 2,
};
