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
 * Whether all wrongly accepted sizes are majorities, and some guarantee an overlap of fewer than f replicas. The second
 * condition rules out an off-by-one error.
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
  title: 'an overlap of one replica is treated as safe',
  symptom:
    'The code uses majorities as quorums. Among five replicas, two majorities may share only one replica. If it votes for x in one quorum and y in the other, both values are decided.',
  why: 'With crash faults, one shared replica is enough, because it votes only once. A Byzantine replica may vote twice.',
  fix: 'Any two quorums must share at least f + 1 replicas. Then at least one shared replica is correct.',
  hints: [
    '{S1, S2, S3} and {S3, S4, S5} are two majorities. What happens if S3 is Byzantine?',
    'Any two quorums must share at least one *correct* replica (Malkhi & Reiter 1998). They share at least 2Q - n replicas, and f of those may be Byzantine.',
    'Two quorums of size Q may share as few as 2Q - n replicas. Require that this number is above f, not just above 0.',
  ],
  source: 'Malkhi & Reiter 1998',
  step: 1,
  affects: ['quorumRange', 'verify'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the code treats quorums as safe if they overlap in just one replica',
      seen: acceptsAnyOverlap,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'maxFaults returns the bound for crash faults instead of Byzantine faults',
      seen: usesCrashFaultBound,
    },
    {
      kind: 'test',
      weight: 0,
      says: 'the code treats a simple majority as safe where it is too small',
      seen: (evidence) => acceptedUnsafeQuorums(evidence).some(({ n, quorum }) => 2 * quorum > n),
    },
    {
      kind: 'test',
      weight: 0,
      says: 'maxFaults allows any minority to be faulty',
      seen: ({ rows }) =>
        rows({ test: maxFaultsTest }).some(({ inputs: { n }, value }) => value === Math.floor((Number(n) - 1) / 2)),
    },
  ],
};
