import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-OVERLAP-ONE',
  title: 'an overlap of one replica is treated as safe',
  symptom:
    'The code uses majorities as quorums. Among five replicas, two majorities may share only one replica. If it votes for x in one quorum and y in the other, both values are decided.',
  why: 'With crash faults, one shared replica is enough, because it votes only once. A Byzantine replica may vote twice.',
  hints: [
    '{S1, S2, S3} and {S3, S4, S5} are two majorities. What happens if S3 is Byzantine?',
    'Any two quorums must share at least one *correct* replica (Malkhi & Reiter 1998). They share at least 2Q - n replicas, and f of those may be Byzantine.',
    'Two quorums of size Q may share as few as 2Q - n replicas. Require that this number is above f, not just above 0.',
  ],
  source: 'Malkhi & Reiter 1998',
  step: 1,
  affects: ['quorumRange', 'verify'],
};
