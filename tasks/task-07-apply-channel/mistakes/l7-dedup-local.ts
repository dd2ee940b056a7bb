import type { Evidence, Mistake, RowFilter } from '#mistake';

/** Selects the failed test cases in which a read shows that a retried request was executed twice. */
const executedAgain: RowFilter = { kind: 'wrong-result', details: { op: 'get', result: { ok: true, value: 1 } } };

const reexecutesRetry = ({ rows }: Evidence, role: string): boolean =>
  rows({ tag: 'late-retry', ...executedAgain }).some(({ tags }) => tags.includes(role));

/** Whether duplicates are detected at the leader, but not at a follower. */
const deduplicatesOnlyAtLeader = (evidence: Evidence): boolean =>
  reexecutesRetry(evidence, 'at-follower') && !reexecutesRetry(evidence, 'at-leader');

/** Whether duplicates are detected, but not by using `state.sessions`. */
const storesSessionsElsewhere = ({ rows, passed }: Evidence): boolean =>
  rows({ tag: 'sessions-in-state' }).length === 2 &&
  passed('executes a request once even if the log contains duplicates');

/** Whether duplicates are detected only until the server's role changes. */
const forgetsOnRoleChange = (evidence: Evidence): boolean =>
  !reexecutesRetry(evidence, 'at-follower') &&
  !reexecutesRetry(evidence, 'at-leader') &&
  evidence.rows({ tag: 'retry-after-role-change', ...executedAgain }).length > 0;

export const mistake: Mistake = {
  id: 'L7-DEDUP-LOCAL',
  title: 'sessions are not kept in the replicated state',
  symptom:
    'A client gets no reply and retries at the next leader. That leader applied the first copy but did not record it, so it executes the request again. Sessions may also be lost on a step-down, or missing from a snapshot.',
  why: 'Clients talk to the leader, so it seems that only the leader needs sessions. But leaders change, and the client then retries at the new leader.',
  fix: 'Record each request in state.sessions when its entry is applied. Do this on every server, even if no client is waiting there. Only applied entries may change the sessions.',
  hints: [
    'S1 executes a request and crashes before it can reply. The client retries at S2, which has applied the same entry. How does S2 detect the retry?',
    "Each client's latest seq and result are part of the replicated state (Raft §8). They must be equal on all servers that have applied the same entries, and snapshots include them (thesis §6.3).",
    "Record each executed request in state.sessions, on every server. No write to the sessions may depend on the role, a waiting client or a step-down. Don't use state.own, which is not replicated or included in snapshots.",
  ],
  fixes: {
    onCommitAdvanced:
      "Record each executed request in state.sessions when you apply its entry. Do this in every role, and even if no client is waiting at this server. Don't use state.own, which is not replicated or included in snapshots.",
    onSteppedDown:
      'Leave state.sessions unchanged when you step down. The sessions are replicated state, so only an applied entry may change them.',
  },
  source: 'Raft §8, thesis §6.3',
  step: 3,
  affects: ['onCommitAdvanced', 'onSteppedDown'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the leader detects a retry, but a follower executes it again',
      seen: deduplicatesOnlyAtLeader,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'retries are detected, but state.sessions stays empty',
      seen: storesSessionsElsewhere,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'the server forgets executed requests when its role changes',
      seen: forgetsOnRoleChange,
    },
    {
      kind: 'rule',
      weight: 1,
      says: 'servers that had applied the same entries had different sessions, or executed a request again',
      seen: ({ broke }) => broke('REPLICAS') || broke('RESULT'),
    },
  ],
};
