import type { Evidence, Mistake } from '#mistake';

/**
 * Whether every wrong vote rejects a shorter log with a later last term. `byTerm` and `byLength` are the candidate's
 * last term and last index minus the voter's.
 */
function requiresTermAndLength({ wrongVotes: wrong }: Evidence): boolean {
  return wrong.length > 0 && wrong.every(({ granted, byTerm, byLength }) => !granted && byTerm > 0 && byLength < 0);
}

/**
 * Whether a longer log gets the vote despite an earlier last term, while a log that is behind in both respects doesn't.
 */
function acceptsTermOrLength({ wrongVotes: wrong }: Evidence): boolean {
  return (
    wrong.every(({ granted }) => granted) &&
    wrong.some(({ byTerm, byLength }) => byTerm < 0 && byLength > 0) &&
    !wrong.some(({ byTerm, byLength }) => byTerm < 0 && byLength < 0)
  );
}

export const mistake: Mistake = {
  id: 'L5-APART',
  title: 'last term and log length are compared separately, not one after the other',
  symptom:
    'With “and” between the two comparisons, a log that ends in a later term is refused because it is shorter, and perhaps no server can win. With “or”, a long log with an old last term wins, and overwrites committed entries.',
  why: '“At least as up-to-date” sounds like two conditions. But the length counts only if the last terms are equal.',
  fix: 'If the last terms differ, let them decide. Compare the lengths only if they are equal.',
  hints: [
    'One log has the terms 1 1 1, the other 1 2. Which of the two servers may vote for the other, and what does your comparison say, both ways?',
    'If the logs have last entries with different terms, the log with the later term is more up-to-date. If they end with the same term, the longer one is (Raft §5.4.1). So of any two servers, at least one may vote for the other.',
    'First check whether lastLogTerm differs; if so, the higher one wins and nothing else counts. Compare lastLogIndex only for equal terms.',
  ],
  source: 'Raft §5.4.1',
  affects: ['isUpToDate'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'logs with a later last term are refused where they are shorter, and only there',
      seen: requiresTermAndLength,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'longer logs with an earlier last term get the vote, and those with a later one do as well',
      seen: acceptsTermOrLength,
    },
  ],
};
