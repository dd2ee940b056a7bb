import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-LOCK-RPC',
  title: 'the leader holds a lock while it waits for an RPC',
  symptom:
    "While one follower doesn't reply, the leader sends no heartbeats or entries, and accepts no commands. The healthy followers time out and elect another leader. If two servers call each other, they may deadlock.",
  why: 'The lock keeps the state unchanged between the request and the reply, which looks safe. But an RPC can take a long time, and all code that needs the lock waits too.',
  hints: [
    'A follower takes a second to reply. What can your leader do during that second?',
    'A leader must send regular heartbeats to all followers (Raft §5.2), and a slow minority must not delay the others (Raft §2). Holding a shared lock during an RPC breaks both rules.',
    "Don't await an RPC inside runExclusive, directly or indirectly. A flag that makes each round wait for the previous round has the same problem. Use two critical sections: the first builds the request, and the second rechecks term and role and handles the reply.",
  ],
  source: 'Raft §2, §5.2',
  step: 2,
  affects: ['replicate', 'onReplicated', 'propose'],
  signals: [
    {
      kind: 'trace',
      weight: 3,
      says: 'while the leader waited for a reply, it sent no messages for longer than a heartbeat interval',
      seen: ({ live }) => live.hushes.some(({ ms }) => ms >= 100),
    },
    {
      kind: 'trace',
      weight: 2,
      says: "the leader delayed appending a client's command",
      seen: ({ live }) => live.lateAppends.some(({ ms }) => ms >= 20),
    },
    {
      kind: 'test',
      weight: 1,
      says: 'an election started although the leader had not failed',
      seen: ({ broke }) => broke('HEARTBEATS'),
    },
  ],
};
