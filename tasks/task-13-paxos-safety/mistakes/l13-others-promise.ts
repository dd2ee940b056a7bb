import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L13-OTHERS-PROMISE',
  title: 'a vote is compared with the promises of other acceptors too',
  fix: 'Consider only the promises whose from is the voter, also for the witness. A promise binds only the acceptor that made it.',
  step: 1,
};
