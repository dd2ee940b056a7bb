import type { Evidence, Mistake } from '#mistake';

/**
 * Whether a retry of an already applied request is executed again in both test cases, at the leader and at a follower.
 */
function reexecutesRetry({ rows, found }: Evidence): boolean {
  const reexecutions = rows({
    tag: 'late-retry',
    kind: 'wrong-result',
    details: { op: 'get', result: { ok: true, value: 1 } },
  });
  return reexecutions.length === 2 && !found('G-HIDDEN-STATE');
}

export const mistake: Mistake = {
  id: 'L7-DEDUP-AT-PROPOSE',
  title: 'duplicate requests are not detected when entries are applied',
  symptom:
    'A retry arrives before the original is executed, or goes to another leader, so the log has both copies. Every server executes both: for example, a payment is made twice.',
  why: 'Checking the sessions before proposing saves a log entry, and catches every retry in a quiet system. But it misses a copy that is in the log and not applied yet.',
  fix: 'Check for duplicates when you apply an entry, on every server. You may also check before proposing, but only as an optimisation.',
  hints: [
    'A client sends the same request twice within a millisecond, and nothing has been executed yet. What is in your sessions when the second copy arrives? Does your code check them again later?',
    'Duplicates are filtered when commands are applied, by their sequence numbers (Raft §8). All servers apply the same log in the same order, so they all make the same decision.',
    'Before you execute an entry, check whether the client’s session has the same seq or a higher one. If so, execute { op: "noop" } at that index instead, and use the stored result. Otherwise execute the command, and store seq and result with no await in between.',
  ],
  source: 'Raft §8, thesis §6.3',
  step: 3,
  affects: ['onCommitAdvanced'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'a late retry was executed again, both on the leader and on a follower',
      seen: reexecutesRetry,
    },
    {
      kind: 'rule',
      weight: 1,
      says: 'a server got a wrong result, as if it had executed a request twice',
      seen: ({ broke }) => broke('RESULT'),
    },
    {
      kind: 'test',
      weight: 0,
      says: 'a retry gave a different result from the original request',
      seen: ({ rows }) =>
        rows({ test: 'executes a request once even if the log contains duplicates', kind: 'wrong-result' }).length > 0,
    },
  ],
};
