import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-ACK-EARLY',
  title: 'the leader reports success before the entry is committed and applied',
  symptom:
    'A client gets ok, and then the leader crashes or is partitioned. The next leader does not have the command, so an acknowledged write is lost.',
  why: 'The entry is in the log, perhaps even on disk, and it will almost always be committed soon. Replying early makes the system look faster.',
  hints: [
    'Right after you reply ok, the leader is permanently partitioned from all other servers. Which servers have the entry? Can a server without it be elected?',
    'The leader replies to the client only after it has committed and applied the entry (Raft §5.3). Committing requires a majority, and the current-term rule of §5.4.2.',
    "Report success only in onApplied: not after the append, the leader's own write or the first follower's reply. In propose, add index, term and request to state.waiting, and return nothing.",
  ],
  fixes: {
    propose:
      "In propose, add the entry's index and term and ctx.request to state.waiting, and leave the reply to onApplied. Don't reply after the append or after the leader's own write. Return nothing, because the node sends a returned value to the client.",
    onReplicated:
      "In onReplicated, leave the clients in state.waiting, and send them nothing. One follower's reply doesn't prove that an entry is committed. onApplied replies once the entry is committed and applied.",
  },
  source: 'Raft §5.3, §8',
  step: 2,
  affects: ['propose', 'onReplicated'],
  signals: [
    {
      kind: 'trace',
      weight: 4,
      says: 'a client got ok before that server had committed its entry',
      seen: ({ live }) => live.earlyOks.length > 0,
    },
    {
      kind: 'trace',
      weight: -4,
      says: 'a client was added to state.waiting long after its entry was appended',
      seen: ({ live }) => live.lateWaits.length > 0,
    },
    {
      kind: 'trace',
      weight: -4,
      says: "a client was added to state.waiting with an index lower than its entry's index",
      seen: ({ live }) => live.misplacedWaits.length > 0,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'clients get wrong replies after a leader change, which points to onApplied',
      seen: ({ failed }) => failed('replies correctly to every client across leader changes and retries'),
    },
  ],
};
