import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-SENT-BEFORE-MISS',
  title: 'a message that the node sent before a miss is taken as proof that it kept running',
  fix: 'Look only at the observations after the miss. A node that sends and then goes silent may simply have crashed.',
  step: 1,
};
