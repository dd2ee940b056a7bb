import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-LOWER-KEPT',
  title: "an entry counts as a conflict only if its term is lower than that of the leader's entry",
  fix: "Compare the terms with !==. The leader's entry wins, even if it is from an older term than yours.",
  step: 2,
};
