import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-NEVER-DUE',
  title: 'no lease is ever reported, as if its deadline were computed anew on every call',
  fix: "Compute a lease's deadline once, store it in state.own, and use the stored one from then on. Report the lease when ctx.now() has reached it.",
  step: 3,
};
