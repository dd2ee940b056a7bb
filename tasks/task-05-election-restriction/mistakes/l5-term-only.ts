import type { Mistake } from '#mistake';
export const mistake: Mistake = {
  id: 'L5-TERM-ONLY',
  title: 'the lengths of the logs are not compared when their last terms are equal',
  symptom: 'A server that missed the last entries of a leader wins the next election, and committed entries are lost.',
  why: 'The last term comes first in the comparison, and it is easy to stop there, or to accept an equal term with >=.',
  hints: [
    'Which values does your code use to compare the two logs? Would a server with ten entries vote for a candidate that has only the first nine?',
    "A voter rejects a candidate whose log is less up-to-date than its own, such as one that only lacks the last entries (Raft §5.4.1). The term of the election says nothing about the candidate's log.",
    "Compare the candidate's lastLogIndex with your own last index, unless another comparison of the logs has already decided. Equal last terms decide nothing.",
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
};
