import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-ROUNDING',
  title: 'an overlap of exactly f replicas counts as safe, although all f may be Byzantine',
  symptom:
    'Most sizes are right, but some are too small by one. With n = 5 and f = 1, the code allows a quorum of three instead of four.',
  why: 'It is easy to confuse >= with >, or to round the wrong way. The usual examples, n = 4 and n = 7 with the maximum f, hide the difference.',
  hints: [
    'Take the case that fails, and work out the inequality by hand for the values on both sides of your bound. Which whole numbers satisfy it strictly?',
    'Two quorums share at least 2Q - n replicas, and that must be *more* than f. So Q must be strictly greater than (n + f) / 2 (Malkhi & Reiter 1998).',
    'Require 2Q - n > f. For the least quorum, take half of n + f, round it down, and add one. Rounding up instead is one too small if n + f is even.',
  ],
  fixes: {
    'quorumRange':
      'For the least quorum, take half of n + f, round it down, and add one. Rounding up instead is one too small if n + f is even, as for n = 5 and f = 1.',
    'verify':
      'A quorum size is safe only if 2Q - n is strictly greater than f. Two quorums that share exactly f replicas are not safe, because all of those may be faulty.',
  },
  source: 'Malkhi & Reiter 1998',
  step: 1,
  affects: ['quorumRange', 'verify'],
};
