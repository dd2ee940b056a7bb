import type { Evidence, Mistake } from '#mistake';

/** Returns the quorum sizes that the code wrongly considers safe, each with its test case's n replicas and f faults. */
const acceptedUnsafeQuorums = ({
  rows,
}: Evidence): readonly { readonly n: number; readonly f: number; readonly quorum: number }[] =>
  rows({ kind: 'misjudged-quorums' }).flatMap(({ inputs: { n, f }, details: { safe = [] } }) =>
    (safe as readonly number[]).map((quorum) => ({ n: Number(n), f: Number(f), quorum })),
  );

/**
 * Whether all those sizes are at least 2f + 1, and 2f + 1 is accepted even where two such quorums can be disjoint.
 * Cases with f = 0 are ignored, because accepting exactly half looks the same there.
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
  title: 'a quorum is 2f + 1, however many replicas there are',
  symptom:
    'Among five replicas, one of which may lie, the code takes quorums of three for safe. Two of these may share just one replica, and if that one lies to both, the quorums decide different values.',
  why: 'The papers say 2f + 1. They say it for n = 3f + 1, and there it is right.',
  fix: 'Work out how many replicas two quorums share among n, and ask for at least f + 1. With n = 3f + 1 that gives quorums of 2f + 1; with more replicas they must be larger.',
  hints: [
    'Take six replicas, f = 1, and two quorums of three. Who is in both?',
    'Two quorums of Q among n share at least 2Q - n replicas, and that must be at least f + 1 (Malkhi & Reiter 1998; Castro & Liskov §3 has n = 3f + 1, where Q = 2f + 1 is the smallest size that works).',
    'The smallest size depends on n, too: it is the smallest Q for which 2Q - n is above f.',
  ],
  source: 'Malkhi & Reiter 1998; Castro & Liskov 1999, §3',
  affects: ['quorumRange', 'verify', 'findAttack'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'it takes 2f + 1 for a quorum where two such quorums may share nobody',
      seen: alwaysAccepts2fPlus1,
    },
    {
      kind: 'code',
      weight: 1,
      says: 'the code works out the smallest quorum from f alone',
      find: (code) =>
        code
          .in('quorumRange')
          .fields('least')
          .find(
            (value) =>
              value.operation?.operator === '+' &&
              value.operation.left.operation?.operator === '*' &&
              value.operation.right.is(1) &&
              value.operation.left.operation.left.is(2),
          ),
      examples: {
        wrong: [
          'export function quorumRange(n, f) { return { least: 2 * f + 1, most: n - f }; }',
          'export function quorumRange(n, f) { const least = 2 * f + 1; return { least, most: n - f }; }',
        ],
        right: ['export function quorumRange(n, f) { return { least: Math.floor((n + f) / 2) + 1, most: n - f }; }'],
      },
    },
  ],
};
