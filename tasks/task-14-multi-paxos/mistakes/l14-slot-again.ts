import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-SLOT-AGAIN',
  title: 'a slot is executed again when it is learned again',
  fix: 'Execute only the slot lastApplied + 1, and advance lastApplied each time. The same chosen value can arrive many times.',
  step: 1,
};
