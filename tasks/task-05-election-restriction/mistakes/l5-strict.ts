import type { Mistake } from '#mistake';
export const mistake: Mistake = {
  id: 'L5-STRICT',
  title: 'a candidate with an equally up-to-date log is rejected',
  symptom: 'When all logs are equal, as in a new cluster, no server can ever win an election.',
  why: "The paper says “more up-to-date”, so a strict comparison looks right. But a voter rejects a candidate only if the voter's own log is more up-to-date.",
  hints: [
    'Five servers have just been set up, with empty logs. Who votes for whom?',
    "The candidate's log only needs to be as up-to-date as the voter's, so a tie gets the vote (Raft Fig. 2, RequestVote RPC, receiver 2; §5.4.1).",
    "If both logs end with the same entry, the candidate's log is good enough. So isUpToDate must return true for equal logs, and the voter must pass it the candidate's log first.",
  ],
  fixes: {
    isUpToDate: 'If both logs end with the same entry, return true. Compare the indices with >= instead of >.',
    onRequestVote:
      "Accept a log that is equal to yours. Pass isUpToDate the candidate's log first and your own second, and require true. Swapping the arguments and negating the result rejects an equal log.",
  },
  source: 'Raft §5.4.1, Fig. 2 (RequestVote RPC, receiver 2)',
  step: 1,
  affects: ['isUpToDate', 'onRequestVote'],
};
