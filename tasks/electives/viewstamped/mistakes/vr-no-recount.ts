import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-NO-RECOUNT',
  title: 'the new primary has f + 1 logs, but does not check for them after the message that completes them',
  fix: 'Check for f + 1 logs whenever you add one: also after a DoViewChange that has just made you move, and when you add your own. No further message may come.',
  step: 2,
};
