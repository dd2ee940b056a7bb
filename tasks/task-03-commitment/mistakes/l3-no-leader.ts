import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-NO-LEADER',
  title: "the leader's own copy is not counted",
  fix: 'matchIndex has only the followers. For the voter whose name is self, use lastDurableSelf, and compute the majority from all voters.',
  step: 1,
};
