import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'MC-KEPT',
  title: 'currentConfiguration falls back to the old state.configuration',
  symptom:
    'A server keeps a configuration whose entry was overwritten, or has none after a restart. It counts majorities of the wrong servers.',
  why: 'Configurations seem only to move forward, so the last result looks like a safe default.',
  hints: [
    'A new leader overwrites your only configuration entry. What do you return?',
    'An uncommitted configuration can be removed from the log; the server must then fall back to the one before it (Raft thesis §4.1).',
    "In currentConfiguration, search the log every time, and don't read state.configuration. If the log has no configuration, return state.baseConfiguration.",
  ],
  source: 'Raft thesis §4.1',
  step: 1,
  affects: ['currentConfiguration'],
};
