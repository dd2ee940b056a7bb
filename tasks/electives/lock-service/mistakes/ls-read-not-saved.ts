import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-READ-NOT-SAVED',
  title: "a read's token is not on disk, so a restart forgets it",
  fix: "Call ctx.persist() in a read too, after you have stored its token. The server may restart before the former holder's write arrives.",
  step: 5,
};
