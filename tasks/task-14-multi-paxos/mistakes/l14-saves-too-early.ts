import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-SAVES-TOO-EARLY',
  title: 'the write to disk does not include the new promise or the new vote',
  fix: 'Raise promised and store the vote first, and then call ctx.persist(). That call saves the state as it is at that moment.',
  step: 2,
  affects: ['onPrepare', 'onAccept'],
};
