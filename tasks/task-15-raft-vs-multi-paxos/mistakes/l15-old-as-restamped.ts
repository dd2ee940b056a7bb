import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-OLD-AS-RESTAMPED',
  title: 'an old entry counts as re-stamped although it has no new stamp',
  fix: 'Count an entry only if both isOld and hasNewStamp are true. Raft sends old entries again, but they keep their term.',
  step: 4,
};
