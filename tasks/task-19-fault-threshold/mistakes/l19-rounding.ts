import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L19-ROUNDING',
  title: 'a bound is off by one because of rounding, or >= instead of >',
  symptom:
    'Most sizes are right, but some are too small by one. With n = 5 and f = 1, the code allows a quorum of three instead of four. Or it allows exactly a third of the replicas to be faulty.',
  why: 'It is easy to confuse >= with >, or to round the wrong way. The usual examples, n = 4 and n = 7 with the maximum f, hide the difference.',
  hints: [
    'Take the case that fails, and work out the inequality by hand for the values on both sides of your bound. Which whole numbers satisfy it strictly?',
    'Two quorums share at least 2Q - n replicas, and that must be *more* than f. So Q must be strictly greater than (n + f) / 2 (Malkhi & Reiter 1998). Likewise, n must be strictly greater than 3f (Pease, Shostak & Lamport 1980).',
    'For the least quorum, take half of n + f, round it down, and add one. Test it where n + f is even: (5, 1), (7, 1), (8, 2). For the most faults, divide n - 1 by three, and round down.',
  ],
  fixes: {
    quorumRange:
      'For the least quorum, take half of n + f, round it down, and add one. Test it where n + f is even: (5, 1), (7, 1), (8, 2).',
    maxFaults:
      'n must be strictly greater than 3f. So divide n - 1 by three, and round down. Three replicas tolerate no fault, and four tolerate one.',
    verify:
      'A quorum size is safe only if 2Q - n is strictly greater than f. Two quorums that share exactly f replicas are not safe, because all of those may be faulty.',
  },
  source: 'Malkhi & Reiter 1998; Pease, Shostak & Lamport 1980',
  step: 1,
  affects: ['quorumRange', 'maxFaults', 'verify'],
};
