import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-SIGNS-OF-LIFE',
  title: 'not every kind of sending after a miss is taken as proof that the node kept running',
  fix: 'A signed or late message was sent too. After a miss, each of sent, signed and late proves an omission, unless a restart comes first.',
  step: 1,
};
