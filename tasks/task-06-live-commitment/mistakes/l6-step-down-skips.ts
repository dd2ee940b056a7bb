import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-STEP-DOWN-SKIPS',
  title: 'only some of the waiters get a reply when the leader steps down',
  fix: "Reply to all waiters, whatever their index, and empty state.waiting afterwards. Don't remove items from the array while you loop over it.",
  step: 4,
};
