import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-NEW-AS-RESTAMPED',
  title: 'a new entry counts as re-stamped',
  fix: 'Count an entry only if both isOld and hasNewStamp are true. An entry that was never sent before the crash had no stamp to replace.',
  step: 4,
};
