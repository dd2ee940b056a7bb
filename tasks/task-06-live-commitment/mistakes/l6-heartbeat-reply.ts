import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-HEARTBEAT-REPLY',
  title: 'a rejected heartbeat is ignored, so a follower that is behind does not catch up',
  symptom:
    'A follower that has missed entries stays behind for as long as no client sends a command. It rejects every heartbeat, and the leader sends the same heartbeat again.',
  why: 'A heartbeat carries no entries, so its reply seems to confirm nothing. But a new leader assumes that every follower has its whole log, and in an idle cluster only a rejected heartbeat tells it otherwise.',
  hints: [
    'A new leader is elected, one follower lacks ten entries, and no client sends anything. How does the leader find out?',
    'A heartbeat is a normal AppendEntries. The follower runs the consistency check, and after a rejection the leader lowers nextIndex and retries (Raft §5.3, Fig. 2).',
    'Pass every reply to takeReply, which lowers nextIndex after a rejection. Make no special case for a request without entries, or for a reply without success.',
  ],
  source: 'Raft §5.3, Fig. 2',
  step: 3,
  affects: ['onReplicated', 'replicate'],
  signals: [
    {
      kind: 'trace',
      weight: 4,
      says: 'in an idle cluster, the leader kept resending a rejected heartbeat',
      seen: ({ broke, passed, stalls }) =>
        (broke('CONVERGE') || broke('REPLICATION')) &&
        stalls.rejectedHeartbeats.length > 0 &&
        passed('commits an entry when a majority has stored it, and not before'),
    },
  ],
};
