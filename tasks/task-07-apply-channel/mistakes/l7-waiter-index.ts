import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-WAITER-INDEX',
  title: 'after a leader change, a waiting client gets a wrong result or no reply',
  symptom:
    "A leader steps down while clients are waiting, and a client never gets a reply. Or the next leader puts a different entry at the same index, and the client gets that entry's result.",
  why: 'While a server is the leader, each index identifies one entry, and every entry seems certain to be applied. After the server steps down, another leader may overwrite those entries.',
  hints: [
    'A client waits for entry 3, and this server is no longer the leader. What can happen to entry 3 now? Does your client get a correct reply in each case?',
    'Index and term together identify an entry (Raft §5.3, Log Matching), and a new leader may overwrite an uncommitted entry. A client without a result must retry (Raft §8), so tell it that the outcome is unknown.',
    'Match waiting clients by term as well as by index. A different term at that index means that the client\'s entry was overwritten. In onSteppedDown, reply { ok: false, error: "unknown" } to each waiting client, and remove it from state.waiting.',
  ],
  fixes: {
    onCommitAdvanced:
      'Send an applied entry\'s result only to a waiter with the same index and the same term. A different term at that index means that the client\'s entry was replaced, so reply { ok: false, error: "unknown" } instead. Remove each waiter that gets a reply.',
    onSteppedDown:
      'In onSteppedDown, reply { ok: false, error: "unknown" } to every waiting client, whether or not a new leader is known. Then empty state.waiting.',
  },
  source: 'Raft §5.3, §8',
  step: 2,
  affects: ['onCommitAdvanced', 'onSteppedDown'],
};
