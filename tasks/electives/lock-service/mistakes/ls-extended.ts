import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-EXTENDED',
  title: 'a retried or failed request restarts the deadline of the current lease',
  fix: 'Begin a new deadline only for an acquire or renew that is executed and succeeds. Otherwise the attempts of waiting clients keep a dead holder alive.',
  step: 3,
};
