import type { Evidence, Mistake } from '#mistake';

const maxFaultsTest = 'tells how many faults so many replicas bear';

/** Returns the quorum sizes that the code wrongly considers safe, each with its test case's n replicas and f faults. */
const acceptedUnsafeQuorums = ({
  rows,
}: Evidence): readonly { readonly n: number; readonly f: number; readonly quorum: number }[] =>
  rows({ kind: 'misjudged-quorums' }).flatMap(({ inputs: { n, f }, details: { safe = [] } }) =>
    (safe as readonly number[]).map((quorum) => ({ n: Number(n), f: Number(f), quorum })),
  );

/**
 * Whether all those sizes are majorities, and some guarantee an overlap of fewer than f replicas, which rules out an
 * off-by-one error.
 */
const acceptsAnyOverlap = (evidence: Evidence): boolean => {
  const accepted = acceptedUnsafeQuorums(evidence);
  return accepted.every(({ n, quorum }) => 2 * quorum > n) && accepted.some(({ n, f, quorum }) => 2 * quorum < n + f);
};

/** Whether `maxFaults` returns the bound for crash faults, floor((n - 1) / 2). */
const usesCrashFaultBound = ({ rows }: Evidence): boolean => {
  const wrong = rows({ test: maxFaultsTest });
  return wrong.length >= 3 && wrong.every(({ inputs: { n }, value }) => value === Math.floor((Number(n) - 1) / 2));
};

export const mistake: Mistake = {
  id: 'L19-OVERLAP-ONE',
  title: 'two quorums share only one replica, and that is taken to be enough',
  symptom:
    'The code takes majorities for quorums. Among five replicas, two majorities may share just one. It votes for x in the one and for y in the other, and both decide.',
  why: 'Against crashes, one shared replica is enough: it has voted once, and says so. A liar may vote twice.',
  fix: 'Any two quorums must share at least f + 1 replicas. Then at least one of these is correct, whichever f are faulty.',
  hints: [
    'S1, S2, S3 and S3, S4, S5 are two majorities. What do you know about S3?',
    'Any two quorums share at least one *correct* replica: their overlap must not consist of faulty ones only (Malkhi & Reiter 1998). They share at least 2Q - n replicas, and f of these may lie.',
    'Where you check that the overlap is above 0, check that it is above f.',
  ],
  source: 'Malkhi & Reiter 1998',
  affects: ['quorumRange', 'verify'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'it takes quorums for safe as soon as two of them share one replica',
      seen: acceptsAnyOverlap,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'it says that a cluster tolerates as many liars as crashes',
      seen: usesCrashFaultBound,
    },
  ],
};
