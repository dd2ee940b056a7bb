import type { Evidence, Mistake } from '#mistake';

/** Returns the quorum sizes that the code wrongly considers safe, each with its test case's n replicas and f faults. */
const acceptedUnsafeQuorums = ({
  rows,
}: Evidence): readonly { readonly n: number; readonly f: number; readonly quorum: number }[] =>
  rows({ kind: 'misjudged-quorums' }).flatMap(({ inputs: { n, f }, details: { safe = [] } }) =>
    (safe as readonly number[]).map((quorum) => ({ n: Number(n), f: Number(f), quorum })),
  );

/**
 * Whether all wrongly accepted sizes are at least 2f + 1, and 2f + 1 is accepted even where two such quorums can be
 * disjoint. Cases with f = 0 are ignored, because there this mistake looks the same as accepting exactly half.
 */
const alwaysAccepts2fPlus1 = (evidence: Evidence): boolean => {
  const accepted = acceptedUnsafeQuorums(evidence).filter(({ f }) => f > 0);
  return (
    accepted.every(({ f, quorum }) => quorum >= 2 * f + 1) &&
    accepted.some(({ n, f, quorum }) => quorum === 2 * f + 1 && 2 * quorum <= n)
  );
};

export const mistake: Mistake = {
  id: 'L19-2F1-ALWAYS',
  title: 'the quorum size is always 2f + 1, regardless of n',
  symptom:
    'With n = 5 and f = 1, the code treats quorums of three as safe. Two such quorums may share only one replica. If that replica equivocates, the quorums decide different values.',
  why: 'Papers usually give the quorum size as 2f + 1, but they assume n = 3f + 1.',
  fix: 'Compute how many of the n replicas two quorums must share, and require at least f + 1. With n = 3f + 1, that gives quorums of 2f + 1. More replicas need larger quorums.',
  hints: [
    'Take six replicas, f = 1, and two quorums of three. Must any replica be in both?',
    'Two quorums of size Q share at least 2Q - n replicas, and that must be at least f + 1 (Malkhi & Reiter 1998). Castro & Liskov 1999, §3 assumes n = 3f + 1, where the smallest safe size is 2f + 1.',
    'The smallest size depends on n, too: it is the smallest Q for which 2Q - n is above f.',
  ],
  source: 'Malkhi & Reiter 1998; Castro & Liskov 1999, §3',
  step: 1,
  affects: ['quorumRange', 'verify', 'findAttack'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the code accepts quorums of 2f + 1 even when two of them may not overlap',
      seen: alwaysAccepts2fPlus1,
    },
    {
      kind: 'test',
      weight: 0,
      says: 'the code treats a quorum of 2f + 1 as safe where it is too small',
      seen: (evidence) => acceptedUnsafeQuorums(evidence).some(({ f, quorum }) => quorum === 2 * f + 1),
    },
  ],
};
