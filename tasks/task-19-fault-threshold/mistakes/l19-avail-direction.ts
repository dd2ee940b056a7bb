import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-AVAIL-DIRECTION',
  title: 'quorums larger than n - f are treated as live',
  symptom:
    'The code requires a quorum of four out of four replicas. If one replica is silent, no request is ever executed.',
  why: 'Larger quorums are safer, so larger looks better. It is also easy to forget the upper bound, or to reverse the comparison of Q with n - f.',
  hints: [
    'There are four replicas, f = 1, and S4 is silent. How many votes can you receive at most? How many do you wait for?',
    'A correct replica may never hear from f replicas, so it must be able to proceed with n - f (Dwork, Lynch & Stockmeyer 1988; availability in Malkhi & Reiter 1998).',
    'A quorum size is live only if it is at most n - f. Check the direction of each comparison with n - f.',
  ],
  fixes: {
    quorumRange:
      'The largest live quorum size is n - f, so that is the upper end of the range. Return null if the smallest safe size is above it.',
    verify:
      'A quorum size is live exactly if it is at most n - f. If it is larger, f silent replicas leave too few to form a quorum.',
    findAttack:
      'An attack on progress exists only if the quorum size is above n - f. Check the direction of that comparison, or use `live` from verify.',
  },
  source: 'Malkhi & Reiter 1998; Castro & Liskov 1999, §3',
  step: 1,
  affects: ['quorumRange', 'verify', 'findAttack'],
};
