import type { Evidence, Mistake } from '#mistake';

const followsLength = ({ granted, byTerm, byLength }: Evidence['wrongVotes'][number]): boolean =>
  granted ? byTerm < 0 && byLength >= 0 : byTerm > 0 && byLength <= 0;

function lengthDecides({ wrongVotes }: Evidence): boolean {
  const isExplained = wrongVotes.every(followsLength);
  return isExplained && wrongVotes.some(({ granted }) => granted) && wrongVotes.some(({ granted }) => !granted);
}

export const mistake: Mistake = {
  id: 'L5-LONGER-WINS',
  title: 'the longer log wins, regardless of its last term',
  symptom:
    'A server with many uncommitted entries wins an election, and overwrites committed entries that a shorter log had.',
  why: '“More up-to-date” sounds like “longer”. The two are the same as long as all entries come from one leader.',
  fix: 'The higher last term wins. Compare the lengths only when the last terms are equal.',
  hints: [
    'One log is long, and ends in an old term. Another is short, and ends in a newer term. Which of them can hold an entry that the newer leader created and committed? Which does your code prefer?',
    'The log with the higher last term is more up-to-date. Length only breaks a tie between equal last terms (Raft §5.4.1).',
    "If the last terms differ, return whether the candidate's is higher. Compare lastLogIndex only if they are equal.",
  ],
  fixes: {
    isUpToDate:
      "If the last terms differ, return whether the candidate's is higher. Compare lastLogIndex only if they are equal.",
    onRequestVote:
      "Let isUpToDate compare the logs, instead of comparing their lengths here. Pass it the request's lastLogIndex and lastLogTerm, and the index and term of your own last entry.",
  },
  source: 'Raft §5.4.1',
  step: 5,
  affects: ['isUpToDate', 'onRequestVote'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the voter accepts longer logs with a lower last term, and rejects shorter logs with a higher last term',
      seen: lengthDecides,
    },
    {
      kind: 'test',
      weight: 0,
      says: "the decision follows the logs' lengths, although their last terms differ",
      seen: ({ wrongVotes }) => wrongVotes.some(followsLength),
    },
    {
      kind: 'rule',
      weight: 0,
      says: 'a server that lacks a committed entry was elected',
      seen: ({ broke }) => broke('LC'),
    },
  ],
};
