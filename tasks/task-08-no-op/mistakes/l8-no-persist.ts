import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L8-NO-PERSIST',
  title: 'the no-op is appended, but the log is not written to disk',
  fix: "Call ctx.persist() after the append. The leader's own copy counts towards a majority only when it is on disk.",
  step: 1,
};
