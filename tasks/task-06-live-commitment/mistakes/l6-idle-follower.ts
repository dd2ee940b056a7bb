import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-IDLE-FOLLOWER',
  title: 'a follower that has every entry gets no heartbeat',
  symptom: 'While no client sends anything, the followers hear nothing and start elections.',
  why: 'A message without entries looks like a waste.',
  hints: [
    'Every follower has your whole log, and no client sends anything. How does a follower know that you are still alive?',
    "A leader sends AppendEntries to all followers during idle periods too, so that their election timers don't fire (Raft §5.2; Fig. 2, rules for leaders).",
    'In replicate, send a message to every peer, whatever its matchIndex is. A message without entries is the heartbeat.',
  ],
  source: 'Raft §5.2, Fig. 2 (rules for leaders)',
  step: 2,
  affects: ['replicate'],
};
