import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-FAILED-CHANGES',
  title: 'an acquire that fails still changes the lock, for example its token',
  fix: 'Check whether the lock is free before you change anything. The holder must be able to go on with its token.',
  step: 1,
};
