import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-SNAPSHOT-SESSIONS',
  title: 'the sessions do not survive a restart',
  symptom: 'After a restart, a retried request takes effect a second time.',
  why: 'The sessions look like bookkeeping, but they are part of the state machine.',
  hints: [
    "A server applies a request, restarts, and doesn't apply that entry again. How does it recognize the retry?",
    "The state machine tracks each client's latest request and its response (Raft §8). So the sessions must survive whatever the values survive.",
    'Wherever you save the values, save the sessions too. Wherever you restore the values, restore both.',
  ],
  source: 'Raft §7, §8',
  step: 4,
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'a retry after a restart gave a wrong result, although earlier retries and other restarts work',
      seen: ({ broke, failedScenario, passed }) =>
        broke('LIN') &&
        passed('recovers its data after a restart') &&
        (failedScenario('retry-after-restart') ||
          (failedScenario('retry-after-snapshot') && passed('executes a retried request only once'))),
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a retry got its original reply before a restart, but another retry did not afterwards',
      // Only `distantRetry` reports SESSIONS. It retries one request, restarts every server, and then retries another.
      seen: ({ broke, restarts, inTest }) =>
        broke('SESSIONS') && restarts.some(inTest('stays linearizable with retries under crashes and partitions')),
    },
    {
      kind: 'test',
      weight: 0,
      says: 'a request got another result in a run with retries and restarts',
      seen: ({ broke, failed }) =>
        failed('stays linearizable with retries under crashes and partitions') &&
        (broke('LIN') || broke('SAME-RESULT')),
    },
  ],
};
