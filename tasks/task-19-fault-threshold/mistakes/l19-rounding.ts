import type { Evidence, Mistake } from '#mistake';

const maxFaultsTest = 'computes how many faults n replicas tolerate';

/** Returns the quorum sizes that the code wrongly considers safe, each with its test case's n replicas and f faults. */
const acceptedUnsafeQuorums = ({
  rows,
}: Evidence): readonly { readonly n: number; readonly f: number; readonly quorum: number }[] =>
  rows({ kind: 'misjudged-quorums' }).flatMap(({ inputs: { n, f }, details: { safe = [] } }) =>
    (safe as readonly number[]).map((quorum) => ({ n: Number(n), f: Number(f), quorum })),
  );

/**
 * Whether all wrongly accepted sizes guarantee an overlap of exactly f replicas, one fewer than required. Cases with
 * f = 0 are ignored, because they only test for a simple majority.
 */
const isOverlapOneShort = (evidence: Evidence): boolean => {
  const accepted = acceptedUnsafeQuorums(evidence).filter(({ f }) => f > 0);
  return accepted.length >= 2 && accepted.every(({ n, f, quorum }) => 2 * quorum === n + f);
};

const returnsFractionalQuorum = ({ rows }: Evidence): boolean =>
  rows({ kind: 'malformed-range' }).some(({ details: { least, most } }) =>
    [least, most].some((size) => typeof size === 'number' && size % 1 > 0),
  );

/**
 * Whether every wrong result of `maxFaults` is n / 3 or (n - 1) / 3, rounded or not. The correct result is the
 * largest integer below n / 3.
 */
const misroundsMaxFaults = ({ rows }: Evidence): boolean => {
  const wrong = rows({ test: maxFaultsTest });
  return (
    wrong.length > 0 &&
    wrong.every(
      ({ inputs: { n }, value }) =>
        typeof value === 'number' &&
        [Math.floor, Math.round, Number].some(
          (round) => round(Number(n) / 3) === value || round((Number(n) - 1) / 3) === value,
        ),
    )
  );
};

export const mistake: Mistake = {
  id: 'L19-ROUNDING',
  title: 'a bound is off by one because of rounding, or >= instead of >',
  symptom:
    'Most sizes are right, but some are too small by one. With n = 5 and f = 1, the code allows a quorum of three instead of four. Or it allows exactly a third of the replicas to be faulty.',
  why: 'It is easy to confuse >= with >, or to round the wrong way. The usual examples, n = 4 and n = 7 with the maximum f, hide the difference.',
  fix: 'A quorum must be larger than half of n + f, so the smallest is floor((n + f) / 2) + 1. Fewer than a third of the replicas may be faulty, so the maximum is floor((n - 1) / 3).',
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
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the smallest quorum is too small by one, but only when n + f is even',
      seen: isOverlapOneShort,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'the code returns a quorum size that is not an integer',
      seen: returnsFractionalQuorum,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'maxFaults returns about n / 3, but rounds it incorrectly',
      seen: misroundsMaxFaults,
    },
    {
      kind: 'test',
      weight: 0,
      says: 'the code allows a quorum of exactly (n + f) / 2',
      seen: (evidence) => acceptedUnsafeQuorums(evidence).some(({ n, f, quorum }) => 2 * quorum === n + f),
    },
  ],
};
