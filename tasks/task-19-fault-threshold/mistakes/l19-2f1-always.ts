import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-2F1-ALWAYS',
  title: 'the quorum size is always 2f + 1, regardless of n',
  symptom:
    'With n = 5 and f = 1, the code treats quorums of three as safe. Two such quorums may share only one replica. If that replica equivocates, the quorums decide different values.',
  why: 'Papers usually give the quorum size as 2f + 1, but they assume n = 3f + 1.',
  hints: [
    'Take six replicas, f = 1, and two quorums of three. Must any replica be in both?',
    'Two quorums of size Q share at least 2Q - n replicas, and that must be at least f + 1 (Malkhi & Reiter 1998). Castro & Liskov 1999, §3 assumes n = 3f + 1, where the smallest safe size is 2f + 1.',
    'The smallest size depends on n, too: it is the smallest Q for which 2Q - n is above f.',
  ],
  source: 'Malkhi & Reiter 1998; Castro & Liskov 1999, §3',
  step: 1,
  affects: ['quorumRange', 'verify', 'findAttack'],
};
