import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L15-HEARTBEATS',
  step: 1,
  title: 'heartbeats are counted as replication, or are not counted alike for both stacks',
  symptom:
    'One stack seems to need many more messages per command, especially when entries arrive slowly. The report ' +
    "counts an idle leader's heartbeats as part of the cost of entries.",
  why:
    'In Multi-Paxos, heartbeats have their own message type. In Raft, they are AppendEntries, like the messages ' +
    'that carry entries. If you classify by type, you separate heartbeats in only one stack.',
  hints: [
    'Let the clients wait ten seconds between two entries. For which of your two stacks does the number of messages per command grow?',
    "Raft's heartbeats are AppendEntries that carry no log entries (Raft §5.2). A fair comparison classifies the messages of both sides by the same rule.",
    "Classify by the request: a requestType of 'heartbeat' is always a heartbeat, and so is an AppendEntries or a decide without entries. requestHasEntries from readMessage also works for a reply.",
  ],
  fixes: {
    measure:
      'Count each message by its kind, in the same way for both stacks. Heartbeats count only towards heartbeatsPerCommand. Count every other message each time it is sent, even if it is a repeat or gets lost.',
  },
  source: 'Raft §5.2',
};
