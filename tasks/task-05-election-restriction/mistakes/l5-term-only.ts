import type { Evidence, Mistake } from '#mistake';

/**
 * Whether every wrong vote is granted to a shorter log with the same last term. `byTerm` and `byLength` are the
 * candidate's last term and last index minus the voter's.
 */
function ignoresLength({ wrongVotes }: Evidence): boolean {
  return (
    wrongVotes.length > 0 &&
    wrongVotes.every(({ granted, byTerm, byLength }) => granted && byTerm === 0 && byLength < 0)
  );
}

/**
 * Whether the code uses the request's term in place of lastLogTerm. Any log then gets the vote, unless the request's
 * term equals the voter's last log term, in which case only the length counts.
 */
function usesRequestTerm({ rows, wrongVotes }: Evidence): boolean {
  const grantsAnyLog =
    wrongVotes.every(({ granted }) => granted) && wrongVotes.some(({ byTerm, byLength }) => byTerm < 0 && byLength < 0);
  return grantsAnyLog && rows({ tag: ['comparison', 'term-already-led'], withoutTag: 'longer-stale-log' }).length === 0;
}

export const mistake: Mistake = {
  id: 'L5-TERM-ONLY',
  title: "the lengths of the logs are not compared, or the request's term is taken for a property of the log",
  symptom: 'A server that missed the last entries of a leader wins the next election, and committed entries are lost.',
  why: 'The last term comes first in the comparison, and it is easy to stop there. A RequestVote also has two terms that are easy to confuse: term and lastLogTerm.',
  fix: "Reject a candidate whose log only lacks your last entries. Don't use the request's term to compare the logs.",
  hints: [
    'Which values does your code use to compare the two logs? Would a server with ten entries vote for a candidate that has only the first nine?',
    "A voter rejects a candidate whose log is less up-to-date than its own, such as one that only lacks the last entries (Raft §5.4.1). The term of the election says nothing about the candidate's log.",
    "Compare the candidate's lastLogIndex with your own last index, unless another comparison of the logs has already decided. Don't use the request's term here.",
  ],
  fixes: {
    isUpToDate:
      "Return false if the candidate's log only lacks the voter's last entries. So compare the two values of lastLogIndex, unless another comparison of the logs has already decided.",
    onRequestVote:
      "Let isUpToDate compare the logs. Pass it the request's lastLogIndex and lastLogTerm, and the index and term of your own last entry. Don't use message.term here: it is the term of the election, not of an entry.",
  },
  source: 'Raft §5.4.1',
  step: 1,
  affects: ['isUpToDate', 'onRequestVote'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a shorter log gets the vote when the last terms are equal',
      seen: ignoresLength,
    },
    {
      kind: 'test',
      weight: 4,
      says: "a log with a lower last term gets the vote, as if the code used the request's term instead of lastLogTerm",
      seen: usesRequestTerm,
    },
    {
      kind: 'rule',
      weight: 0,
      says: 'a server that lacks a committed entry was elected',
      seen: ({ broke }) => broke('LC'),
    },
  ],
};
