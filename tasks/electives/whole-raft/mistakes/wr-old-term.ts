import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'WR-OLD-TERM',
  title: 'an entry of an earlier term is committed by counting its copies',
  symptom: 'A later leader overwrites an entry that has been applied.',
  why: "A majority is enough for the leader's own entries, so it seems enough for all.",
  hints: [
    "A majority stores an entry of term 1. Another server's log ends with an entry of term 2. Can that server still win an election?",
    'A leader never commits an entry of an earlier term by counting replicas (Raft §5.4.2, Fig. 8).',
    "Check the entry's term before you raise the commit index to it. Earlier entries are then committed with it.",
  ],
  source: 'Raft §5.4.2, Fig. 8',
  step: 2,
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'an applied entry of an earlier term was overwritten, although elections and log repair work',
      seen: ({ broke, failedScenario, passed }) =>
        failedScenario('figure-8') &&
        broke('SMS') &&
        passed('repairs the logs of servers that were cut off') &&
        passed('elects only a server that has every committed entry'),
    },
  ],
};
