import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L11-NO-BALLOT',
  title: 'a promise is compared with state.ballot even when that is null',
  fix: 'Ignore every promise while state.ballot is null. After a crash, promises for the abandoned attempt can still arrive.',
  step: 4,
};
