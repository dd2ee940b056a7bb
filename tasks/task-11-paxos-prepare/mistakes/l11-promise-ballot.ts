import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-PROMISE-BALLOT',
  title: "the promise carries the acceptor's previous promise instead of the prepare's ballot",
  fix: 'Copy n from the prepare. The proposer counts a promise only for the ballot in its n.',
  step: 3,
};
