import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L12-VALUE-PER-ACCEPTOR',
  title: 'the acceptors are sent different values under one ballot',
  fix: 'Call chooseValue once, with all the promises, and send its result to every acceptor. Later proposers assume that a ballot has only one value.',
  step: 2,
};
