import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-ONLY-PROMISED',
  title: 'the acceptor rejects a ballot that it has not promised, even if it has promised no higher one',
  fix: 'Reject only if promised is set and higher than n. The prepare may have been lost, or sent only to other acceptors.',
  step: 3,
};
