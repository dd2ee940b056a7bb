import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'LS-NOT-PERSISTED',
  title: 'the storage server replies without having the token or value on disk',
  symptom: 'After a restart it accepts a former holder, or has lost an acknowledged write.',
  why: "Reads don't usually write to disk, and persist saves only what has changed before the call.",
  hints: [
    'The server restarts right after your reply. What is on its disk?',
    'Persist a change before you acknowledge it, just as Raft persists a vote before replying (Raft Fig. 2).',
    'In a handler that changes state.fences or state.values, make the changes first, and call ctx.persist last.',
  ],
  source: 'Burrows 2006, §2.4',
  step: 4,
  affects: ['onRead', 'onWrite'],
};
