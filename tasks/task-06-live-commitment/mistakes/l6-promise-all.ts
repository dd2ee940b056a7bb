import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-PROMISE-ALL',
  title: 'the leader waits for all followers to reply or time out before it updates commitIndex',
  symptom:
    'An entry commits only after the slowest follower has replied. If a follower is unreachable, the commit waits for that RPC to time out, although a majority already has the entry.',
  why: 'Promise.all sends the requests in parallel and gives you a convenient list of replies. But it resolves only after the last reply has arrived.',
  hints: [
    'Three of five servers have the entry on disk, and your leader knows it. What is it waiting for?',
    'A commit needs only one round trip to a majority. A slow minority must not delay it (Raft §2).',
    'In the function that handles one peer, call takeReply and nextCommitIndex right after the await. Then nothing waits for all peers. Or await a promise that resolves when a majority has confirmed the entry.',
  ],
  source: 'Raft §2, §5.3',
  step: 3,
  affects: ['replicate', 'propose', 'onReplicated'],
  signals: [
    {
      kind: 'trace',
      weight: 4,
      says: 'a majority had replied, but the leader did not commit until all followers had replied',
      seen: ({ live }) =>
        live.heldBack.some(({ ms }) => ms >= 50) && live.counted.some(({ confirmed, peers }) => confirmed === peers),
    },
    {
      kind: 'trace',
      weight: -4,
      says: 'the leader sent to each follower only after the previous follower had replied',
      seen: ({ live }) => live.relays.length > 1,
    },
    {
      kind: 'test',
      weight: 1,
      says: 'with two of five servers unreachable or slow, commits miss their deadline',
      seen: ({ broke }) => broke('MAJORITY-IS-ENOUGH'),
    },
    {
      kind: 'test',
      weight: 0,
      says: 'a follower does not catch up in time',
      seen: ({ broke }) => broke('REPLICATION'),
    },
  ],
};
