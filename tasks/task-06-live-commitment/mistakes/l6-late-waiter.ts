import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-LATE-WAITER',
  title: 'a client is added to state.waiting only after an await, when the log may have grown',
  symptom:
    "Two clients send commands at nearly the same time, and one gets the other's result. Or the leader steps down during its disk write, and never replies because the client isn't in state.waiting yet.",
  why: 'It seems natural to persist the command first, and then register the client. But the code reads the last index after the write, and by then the log may have grown.',
  hints: [
    'While your leader writes one command to disk, a second command is appended. Which index does your code record for the first command?',
    "An entry's index and term are fixed when the leader appends it (Raft §5.3). The leader must record the waiting client immediately, because it may step down at any moment (Raft §5.1).",
    'In propose, call onClientCommand without awaiting it, and put index, term and request into state.waiting in the very next statement. Await the write afterwards, if at all.',
  ],
  source: 'Raft §5.1, §5.3',
  step: 2,
  affects: ['propose'],
  signals: [
    {
      kind: 'trace',
      weight: 4,
      says: "the code appended a client's entry, but added the client to state.waiting only in a later event",
      seen: ({ live }) => live.lateWaits.length > 0,
    },
  ],
};
