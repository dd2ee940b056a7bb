import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-FALSE-SIGN-OF-LIFE',
  title: 'an observation in which the node sends nothing is taken as proof that it kept running after a miss',
  fix: 'Only sent, signed and late show that the node still runs. A further miss, an event in transit or a claim by another node can also follow a crash.',
  step: 1,
};
