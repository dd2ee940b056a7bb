import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-SAME-TOKEN-LOST',
  title: 'a write reaches the disk only if its token is higher than the stored one',
  fix: "Call ctx.persist() after every accepted write. A holder's next write has the same token, but a new value.",
  step: 4,
};
