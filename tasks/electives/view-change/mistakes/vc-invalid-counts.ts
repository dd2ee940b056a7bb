import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VC-INVALID-COUNTS',
  title: 'an invalid VIEW-CHANGE counts',
  fix: 'Call isValidViewChange before you store or count a message. Otherwise one faulty replica can forge as many as it needs.',
  step: 4,
};
