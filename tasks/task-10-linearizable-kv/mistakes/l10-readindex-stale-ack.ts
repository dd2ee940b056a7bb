import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-READINDEX-STALE-ACK',
  title: "a read counts replies that don't prove that the server is still the leader",
  symptom:
    'A leader confirms its leadership before a read, but still returns a stale value. It counted replies that ' +
    'were sent before the read arrived, or replies from servers that now follow another leader.',
  why:
    'A reply that arrives now looks current. But it only shows what its sender knew when it replied, which may ' +
    'be long ago.',
  hints: [
    'Take each reply that your code counts for a read. Does it prove that its sender was still in your term after the read arrived?',
    'With ReadIndex, the leader records commitIndex, sends a new round of heartbeats, and waits for a majority of ' +
      'replies (Raft thesis §6.4). The round must start after the read arrives. Then each reply in your term proves ' +
      'that its sender had not yet voted in a higher term.',
    'Number the rounds. Assign each read to the first round that starts after the read arrives. Serve the read ' +
      'when a majority confirms that round. Count only replies that carry your current term.',
  ],
  source: 'Thesis §6.4',
  step: 6,
  affects: ['onRequest'],
  signals: [
    {
      kind: 'trace',
      weight: 4,
      says:
        'a server delayed a read, but served it before a majority had replied to any message sent after the read ' +
        'arrived',
      // A follower that serves a read counts no replies itself, and has several other ways to go wrong.
      seen: ({ clients, failedScenario }) =>
        clients.reads.some(
          ({ isLogged, isAtOnce, isConfirmed, wasLeader, wasReplaced }) =>
            !isLogged && !isAtOnce && (wasLeader ? wasReplaced && !isConfirmed : !failedScenario('read-at-follower')),
        ),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'reads are served without any round of messages',
      seen: ({ failed }) => failed('answers no request from local state alone'),
    },
  ],
};
