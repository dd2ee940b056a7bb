import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-ACK-EARLY',
  title: 'the client is told that its command succeeded before the entry is committed and applied',
  symptom:
    'A client hears ok, then the leader crashes or is cut off, and the next leader has never heard of the command. An acknowledged write is lost.',
  why: 'The entry is in the log, perhaps even on the leader’s disk or on a follower’s, and it will surely be committed in a moment. Answering then makes everything look faster.',
  fix: 'Let the client wait, and answer it in onApplied. There is no result before that.',
  hints: [
    'Right after your ok, the leader is cut off from all other servers for good. Which servers have the entry, and can a server without it be elected?',
    'The leader applies the entry when it has been safely replicated, and returns the result of that execution to the client (Raft §5.3). Safely replicated means committed: on a majority, under the rule of §5.4.2.',
    'Tell a client that it succeeded only in onApplied: not after the append, not after the leader’s own write, not after the first reply. When you append, put index, term and request into state.waiting, and return nothing.',
  ],
  source: 'Raft §5.3, §8',
  affects: ['propose', 'onReplicated'],
  signals: [
    {
      kind: 'trace',
      weight: 4,
      says: 'a client heard ok, and its entry was not committed on that server',
      seen: ({ live }) => live.earlyOks.length > 0,
    },
    {
      kind: 'rule',
      weight: 1,
      says: 'a client was given a result that its command never had',
      seen: ({ broke }) => broke('ANSWER'),
    },
    {
      kind: 'trace',
      weight: -4,
      says: 'a client was noted as waiting long after its entry was appended',
      seen: ({ live }) => live.lateWaits.length > 0,
    },
    {
      kind: 'trace',
      weight: -4,
      says: 'a client was noted as waiting for an earlier entry than its own',
      seen: ({ live }) => live.misplacedWaits.length > 0,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'clients are answered by index alone when an entry is applied',
      seen: ({ rows }) =>
        rows({ test: 'tells no client the result of another entry', kind: 'wrong-reply', details: { ok: true } })
          .length > 0,
    },
  ],
};
