import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L3-FOLLOWERS-TRIED',
  title: "only the followers' indices are tried as the result, although the leader's own index can be the answer",
  fix: 'Try lastDurableSelf as well as each matchIndex. The leader can be the slowest server of the majority, or the only server.',
  step: 1,
};
