import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-PROMISE-ORDER',
  title: 'a promise is reported because its acceptor has already promised the same or a higher ballot',
  fix: 'Check PROMISE-MONO only at votes. A repeated or lower promise is harmless, as long as the acceptor casts no vote below its highest one.',
  step: 1,
};
