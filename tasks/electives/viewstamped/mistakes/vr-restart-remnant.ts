import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'VR-RESTART-REMNANT',
  title:
    'a best log or a highest view that came from the restarted replica is kept, although its message no longer counts',
  fix: 'Compute the best log and the highest view anew from the stored messages each time. A running maximum cannot forget one sender.',
  step: 5,
};
