import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-STEP-DOWN-SKIPS',
  title: 'only some of the waiters get a reply when the leader steps down',
  fix: 'Reply to all waiters first, and empty state.waiting afterwards. Removing items from an array while you loop over it skips every other item.',
  step: 2,
};
