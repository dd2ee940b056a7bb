import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-SNAPSHOT-SESSIONS',
  title: 'the sessions do not survive a restart',
  symptom: 'After a restart from a snapshot, a retried request takes effect a second time.',
  why: 'The sessions look like bookkeeping, but they are part of the state machine.',
  fix: 'Save the sessions in the snapshot, and restore them with it.',
  hints: [
    'A request is applied, a snapshot replaces its entry, and the server restarts. How does it recognize the retry?',
    'The state machine tracks each client’s latest request and its response (Raft §8), and a snapshot holds the whole state machine (§7).',
    'Copy the sessions into the snapshot along with the values. Restore both after a restart and when you install a snapshot.',
  ],
  source: 'Raft §7, §8',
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
  ],
};
