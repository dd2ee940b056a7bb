import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-COMMIT-BEFORE-REPLY',
  title: 'the commit rule runs before takeReply has recorded the reply, so the commit comes too late',
  fix: 'Await takeReply first, and only then call commitView. The view must include the matchIndex that this reply raises.',
  step: 3,
  affects: ['onReplicated'],
};
