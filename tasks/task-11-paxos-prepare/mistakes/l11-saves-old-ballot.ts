import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-SAVES-OLD-BALLOT',
  title: 'the write to disk does not include the new ballot, so a restart uses that ballot again',
  fix: 'Store the new ballot in lastBallot before you call ctx.persist(). That call saves the state as it is at that moment.',
  step: 2,
  affects: ['startPrepare'],
};
