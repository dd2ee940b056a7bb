import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-CUT-LOG',
  title: "the new view's log is cut at the commit number",
  fix: 'Adopt the whole log. An operation above the commit number may be committed, although none of these replicas has heard so.',
  step: 2,
};
