import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-ON-COMMIT',
  title: 'a configuration takes effect only once it is committed',
  symptom:
    'Servers keep counting the old members, and after a restart they return to a configuration from several changes ago.',
  why: 'Ordinary commands take effect when they are applied, so it seems natural to treat configurations alike.',
  hints: [
    'What is commitIndex just after a restart, and which configuration would you use then?',
    'A server uses the latest configuration in its log, whether or not it is committed (Raft thesis §4.1).',
    'In currentConfiguration, search backwards from the end of the log, and return the first configuration that you find. Neither commitIndex nor lastApplied matters here.',
  ],
  source: 'Raft thesis §4.1',
  step: 1,
  affects: ['currentConfiguration'],
};
