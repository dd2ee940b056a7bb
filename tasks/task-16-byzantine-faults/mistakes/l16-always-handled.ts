import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L16-ALWAYS-HANDLED',
  title: 'PBFT or Tendermint is said to tolerate a third or more of its servers being faulty',
  symptom: 'The code claims that a Byzantine protocol tolerates two faulty replicas out of four, or one out of three.',
  why: '“Byzantine fault-tolerant” sounds as if the protocol survives anything. It only tolerates up to f faulty replicas, where n ≥ 3f + 1.',
  hints: [
    'Two of four replicas are Byzantine. Must two quorums of three share a correct replica?',
    'Agreement with f Byzantine servers needs more than 3f servers (Lamport, Shostak & Pease 1982, §2).',
    'For PBFT and Tendermint, return whether n ≥ 3f + 1. A correct majority is not enough, and neither is n = 3f.',
  ],
  source: 'Lamport, Shostak & Pease 1982, §2',
  step: 7,
  affects: ['withstands'],
};
