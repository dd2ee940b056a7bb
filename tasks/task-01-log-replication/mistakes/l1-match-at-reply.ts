import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-MATCH-AT-REPLY',
  title: 'matchIndex is not computed from the request that the reply answers',
  symptom:
    "matchIndex is higher than the follower's last index. An entry appended while the reply was in flight counts as replicated, so the leader may commit it with too few copies.",
  why: "Without network delay, the leader's last index and nextIndex give the same result as the request. They differ only when the log grows before the reply arrives, or a reply is duplicated.",
  hints: [
    "The leader's log and nextIndex can change between sending a request and getting its reply. What does your handler receive that still shows which entries were sent?",
    "A successful reply confirms only its own request: the log up to prevLogIndex, plus the request's entries. matchIndex must cover only entries that are known to be replicated (Raft Fig. 2, volatile state on leaders; §5.3).",
    "Compute the new matchIndex from request.prevLogIndex + request.entries.length. Don't use the log's last index or nextIndex.",
  ],
  source: 'Raft §5.3, Fig. 2 (matchIndex)',
  step: 5,
  affects: ['onAppendEntriesReply', 'makeAppendEntries', 'onClientCommand'],
};
