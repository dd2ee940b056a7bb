import type { Evidence, Mistake } from '#mistake';

/** An upper bound on any lease: the longest election timeout, measured on the slowest clock. */
const LEASE_MS_MAX = 400;

/**
 * Whether a read was served immediately by a non-leader, or by a leader whose last acknowledgement by a majority is too
 * old for a lease.
 */
const servesReadLocally = ({ clients }: Evidence): boolean =>
  clients.reads.some(
    ({ isLogged, isAtOnce, wasLeader, confirmedMsAgo }) =>
      !isLogged && isAtOnce && (!wasLeader || confirmedMsAgo > LEASE_MS_MAX),
  );

export const mistake: Mistake = {
  id: 'L10-LOCAL-READ',
  title: 'a server serves reads from local state without confirming that it is the leader',
  symptom:
    'A leader is partitioned from the other servers, but a client can still reach it. The others elect a new ' +
    'leader and commit writes. The client reads from the old leader and gets a stale value.',
  why:
    'The leader’s state machine holds only committed data, so reading it looks safe. But local state can’t tell ' +
    'a server whether it is still the leader.',
  fix:
    'Put reads through the log, like writes. Or record commitIndex and send a round of heartbeats. When a ' +
    'majority has replied in your term, wait until lastApplied reaches the recorded index. Only then serve the ' +
    'read.',
  hints: [
    'S1 was the leader a moment ago, and is now partitioned. What must happen at S2 and S3 to elect a new ' +
      'leader? Does S1 notice any of it?',
    'Before it serves a read, a leader must confirm with a majority that it is still the leader (Raft §8, ' +
      'thesis §6.4).',
    'In onRequest, treat a read like a write: propose a get, and reply with its result when the entry is ' +
      'applied. If you use ctx.query instead, first send a round of messages after the read arrives. Wait until ' +
      'a majority has replied in your term.',
  ],
  source: 'Raft §8; thesis §6.4',
  step: 6,
  affects: ['onRequest'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'a server replies to a read without hearing from any other server',
      seen: ({ rows }) =>
        rows({ test: 'answers no request from local state alone', kind: 'premature-reply' }).length > 0 ||
        rows({ tag: 'follower-read', kind: 'premature-reply' }).length > 0,
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a server served a read immediately, although no majority had recently confirmed it as leader',
      seen: servesReadLocally,
    },
  ],
};
