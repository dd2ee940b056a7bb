import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L1-WRONG-PREV',
  title: "prevLogIndex is not the index just before the follower's nextIndex",
  symptom:
    "Healthy followers reject the leader's messages, so replication never starts. A message's prevLogIndex or prevLogTerm does not fit its entries.",
  why: 'It is easy to read "previous" as the leader\'s last entry, or as the first entry in the message.',
  hints: [
    'Find the entries of one of your messages in the log. Which entry comes right before the first of them, and what is its term?',
    'prevLogIndex and prevLogTerm describe the entry just before the first entry in the message. The follower rejects the message unless its log has that entry (Raft §5.3; Fig. 2, AppendEntries RPC, arguments).',
    "Set prevLogIndex to this peer's nextIndex − 1, and prevLogTerm to the term of that entry (0 at index 0). Send entries from nextIndex on.",
  ],
  source: 'Raft §5.3, Fig. 2 (AppendEntries RPC, arguments)',
  step: 2,
  affects: ['makeAppendEntries'],
};
