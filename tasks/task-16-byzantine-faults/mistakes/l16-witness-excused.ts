import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-WITNESS-EXCUSED',
  title: 'the witness of an omission names a missed message that a restart excuses',
  fix: 'Name a miss that comes after the latest restart before the send. The crash explains the earlier misses, so they prove no omission.',
  step: 1,
};
