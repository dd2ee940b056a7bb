import type { Evidence, Mistake } from '#mistake';

/**
 * Counts the failed test cases in which the code wrongly gives some quorum size one of these verdicts, such as 'safe'
 * or 'live'.
 */
const countWrongVerdicts = ({ rows }: Evidence, ...verdicts: readonly string[]): number =>
  rows().filter(({ details }) =>
    verdicts.some((verdict) => Array.isArray(details[verdict]) && details[verdict].length > 0),
  ).length;

/** Whether the code repeatedly considers oversized quorums live, but never considers undersized ones safe. */
const acceptsOversizedQuorums = (evidence: Evidence): boolean =>
  countWrongVerdicts(evidence, 'live') >= 2 && countWrongVerdicts(evidence, 'safe') === 0;

const rejectsValidQuorums = (evidence: Evidence): boolean => countWrongVerdicts(evidence, 'unsafe', 'not live') >= 2;

export const mistake: Mistake = {
  id: 'L19-AVAIL-DIRECTION',
  title: 'quorums larger than n - f are taken for live',
  symptom:
    'The code asks for a quorum of four among four replicas. If one of them keeps silent, nobody ever executes anything.',
  why: 'Larger quorums are safer, so more looks better. And it is easy to forget, or to turn round, which of Q and n - f must not be above the other.',
  fix: 'Ask for Q ≤ n - f: when all f keep silent, those who are left must still make a quorum.',
  hints: [
    'Four replicas, f = 1, and S4 keeps silent. How many votes can you ever count? And how many do you wait for?',
    'A correct replica may never hear from f others, and must go on with n - f of them (Dwork, Lynch & Stockmeyer 1988; availability in Malkhi & Reiter 1998).',
    'A quorum has at most n - f replicas. Check each comparison of the quorum with n - f, and the upper end of the range.',
  ],
  source: 'Malkhi & Reiter 1998; Castro & Liskov 1999, §3',
  affects: ['quorumRange', 'verify', 'findAttack'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'it takes quorums for live that wait for a replica which may keep silent',
      seen: acceptsOversizedQuorums,
    },
    { kind: 'test', weight: 1, says: 'and it refuses quorums that are live', seen: rejectsValidQuorums },
  ],
};
