import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-NO-REPLY',
  title: 'the acceptor records its vote, but sends no reply',
  fix: 'Return the accepted message from onAccept. The node sends the result to the proposer, which can count only the votes that it receives.',
  step: 3,
};
