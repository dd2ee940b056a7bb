import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L5-LONGER-WINS',
  title: 'the longer log wins, regardless of its last term',
  symptom:
    'A server with many uncommitted entries wins an election, and overwrites committed entries that a shorter log had.',
  why: '“More up-to-date” sounds like “longer”. The two are the same as long as all entries come from one leader.',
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
};
