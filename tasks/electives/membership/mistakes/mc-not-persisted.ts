import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-NOT-PERSISTED',
  title: 'the leader appends a configuration, but does not persist it',
  symptom: "The leader's own copy of the entry never counts towards a majority, and a restart loses it.",
  why: 'A configuration feels like a setting in memory, but it is a log entry like any other.',
  hints: [
    'The leader appends a configuration, and restarts a second later. Which configuration does it use then?',
    'A configuration is stored and replicated as a log entry (Raft thesis §4.1), and the log is persistent state (Raft Fig. 2).',
    "Call ctx.persist() right after each append of a configuration. You don't need to await it.",
  ],
  source: 'Raft thesis §4.1; Raft Fig. 2 (persistent state)',
  step: 3,
  affects: ['onChangeRequest', 'advanceChange'],
};
