import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-ON-COMMIT',
  title: 'a configuration takes effect only once it is committed',
  symptom:
    'Servers keep counting the old members, and after a restart they return to a configuration from several changes ago.',
  why: 'Ordinary commands take effect when they are applied, so it seems natural to treat configurations alike.',
  fix: 'Search the whole log, not just its committed part.',
  hints: [
    'What is commitIndex just after a restart, and which configuration would you use then?',
    'A server uses the latest configuration in its log, whether or not it is committed (Raft thesis §4.1).',
    'In currentConfiguration, search backwards from the end of the log, and return the first configuration that you find. Neither commitIndex nor lastApplied matters here.',
  ],
  source: 'Raft thesis §4.1',
  step: 1,
  affects: ['currentConfiguration'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'currentConfiguration returns the last committed configuration instead of the latest one',
      // One wrong result may come from a special case, such as a restart.
      seen: ({ rows }) =>
        rows({ tag: 'current' }).length > 1 &&
        rows({ tag: 'current' }).every(({ details }) => details['isCommitted'] === true),
    },
    {
      kind: 'test',
      weight: 0,
      says: 'currentConfiguration ignores an uncommitted configuration',
      seen: ({ rows }) => rows({ tag: 'current', details: { isCommitted: true } }).length > 0,
    },
  ],
};
