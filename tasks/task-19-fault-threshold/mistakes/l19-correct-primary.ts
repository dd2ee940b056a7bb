import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-CORRECT-PRIMARY',
  title: 'the attack on agreement has the wrong faulty replicas: they must be at most f, and include the primary',
  fix: "Make the first f replicas faulty, so that S1 is among them: only S1 can send the two pre-prepares. The faulty replicas of verify's split need not include S1.",
  step: 3,
  affects: ['findAttack'],
};
