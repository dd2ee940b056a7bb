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
  rows({ tag: 'sessions-in-state' }).length === 2 && passed('executes a request once, however often it is in the log');

/** Whether duplicates are detected only until the server's role changes. */
const forgetsOnRoleChange = (evidence: Evidence): boolean =>
  !reexecutesRetry(evidence, 'at-follower') &&
  !reexecutesRetry(evidence, 'at-leader') &&
  evidence.rows({ tag: 'retry-after-role-change', ...executedAgain }).length > 0;

export const mistake: Mistake = {
  id: 'L7-DEDUP-LOCAL',
  title: 'the record of executed requests is not part of the replicated state',
  symptom:
    'A client gets no answer and asks the next leader, which executes the request a second time: it has applied the first copy too, but kept no record of it. Or the record is lost when the leadership ends, or is missing in a snapshot.',
  why: 'Clients ask the leader, so it seems to be the one that has to remember. But leaders change, and the client then asks the new one.',
  fix: 'Record a request in state.sessions when its entry is applied: on every server, in every role, whether a client waits there or not. Nothing but applied entries may change the sessions.',
  hints: [
    'S1 has executed the request and crashes before it can answer. The client asks S2, which has applied the same entry. How does S2 know?',
    'The state machine tracks the latest serial number of each client together with the response (Raft §8). So this is replicated state: it is the same on every server that has applied the same entries, and snapshots include it (thesis §6.3).',
    'Look at every condition under which you write or clear the sessions: none may depend on the role, on a waiting client or on a step-down. And keep them in state.sessions: state.own is not replicated, and no snapshot includes it.',
  ],
  source: 'Raft §8, thesis §6.3',
  affects: ['onCommitAdvanced', 'onSteppedDown'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a retry is recognised at the leader, but executed again at a follower',
      seen: deduplicatesOnlyAtLeader,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'requests are recognised, but state.sessions doesn’t contain them',
      seen: storesSessionsElsewhere,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'requests that were executed before the leadership changed are forgotten',
      seen: forgetsOnRoleChange,
    },
    {
      kind: 'rule',
      weight: 1,
      says: 'servers that had applied the same entries had different sessions, or executed a request again',
      seen: ({ broke }) => broke('REPLICAS') || broke('RESULT'),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'the role, or who waits, decides what is remembered',
      find: (code) =>
        code
          .writes('sessions[]', 'sessions')
          .find(({ guards }) => guards.some((guard) => guard.reads('role', 'waiting'))),
      examples: {
        wrong: [
          'export function onCommitAdvanced(s, ctx) { const { clientId, seq } = s.log[0].command; if (s.role === "leader") s.sessions[clientId] = { seq }; }',
        ],
        right: [
          'export function onCommitAdvanced(s, ctx) { const { clientId, seq } = s.log[0].command; if (clientId !== undefined) s.sessions[clientId] = { seq }; }',
        ],
      },
    },
  ],
};
