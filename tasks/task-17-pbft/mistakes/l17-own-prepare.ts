import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L17-OWN-PREPARE',
  title: 'a backup needs one prepare too many, as if its own prepare did not count',
  fix: 'Record your own prepare as a vote when you multicast it. A multicast goes only to the other replicas.',
  step: 3,
};
