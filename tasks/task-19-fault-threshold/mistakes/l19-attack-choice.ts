import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-ATTACK-CHOICE',
  title: "the choice between an attack and null doesn't test this quorum size for both safety and liveness",
  fix: 'Attack agreement if the size is not safe. Otherwise attack progress if it is not live, and return null only if it is both safe and live.',
  step: 3,
  affects: ['findAttack'],
};
