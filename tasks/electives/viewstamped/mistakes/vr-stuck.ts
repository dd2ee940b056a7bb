import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-STUCK',
  title: 'a timeout during a view change does not move to the next view',
  fix: "Move to state.view + 1 on a timeout, even if the last view change is unfinished. That view's primary may be down too.",
  step: 1,
};
