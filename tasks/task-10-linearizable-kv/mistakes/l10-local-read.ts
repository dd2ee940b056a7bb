import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L10-LOCAL-READ',
  title: 'a server serves reads from local state without confirming that it is the leader',
  symptom:
    'A leader is partitioned from the other servers, but a client can still reach it. The others elect a new ' +
    'leader and commit writes. The client reads from the old leader and gets a stale value.',
  why:
    "The leader's state machine holds only committed data, so reading it looks safe. But local state can't tell " +
    'a server whether it is still the leader.',
  hints: [
    'A leader that is cut off may notice nothing, yet it never acknowledges a new write. What does a write wait ' +
      "for that your read doesn't?",
    'Before it serves a read, a leader must confirm with a majority that it is still the leader (Raft §8, ' +
      'thesis §6.4).',
    'In onRequest, treat a read like a write: propose a get, and reply with its result when the entry is applied. ' +
      'If you want to use ctx.query instead, record commitIndex when the read arrives, and send a round of ' +
      'heartbeats. Reply only when a majority has answered them in your term, and lastApplied has reached the ' +
      'recorded index.',
  ],
  source: 'Raft §8; thesis §6.4',
  step: 6,
  affects: ['onRequest'],
};
