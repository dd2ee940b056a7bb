import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-SOME-SAVED',
  title: 'only some promises are written to disk before the reply',
  fix: 'Call ctx.persist() whenever state.promised changes: for the first promise, for each higher one, and whether or not the acceptor has voted. A proposer relies on each of them.',
  step: 6,
};
