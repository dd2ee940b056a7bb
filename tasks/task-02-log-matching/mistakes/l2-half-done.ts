import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L2-HALF-DONE',
  title: 'one of several writes saves a half-done change, and a crash after it leaves an invalid state',
  fix: 'Finish each change before you call ctx.persist(): set the term and the vote together, and truncate and append together.',
  step: 5,
  affects: ['onAppendEntries'],
};
