import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-UNCOMMITTED',
  title: 'the server applies entries that are not committed yet',
  symptom:
    'A server applies an entry as soon as it is in its log. Then another leader replaces that entry, and the state machine keeps the effect of a command that is no longer in any log.',
  why: 'The last log index and commitIndex are almost always equal, so it is easy to use the wrong one.',
  hints: [
    "The state machine can't undo a command. Up to which index is the log certain never to change, and where does your code stop applying?",
    'A server applies the next entry only while lastApplied < commitIndex (Raft Fig. 2, rules for all servers; §5.3). The length of the log does not matter.',
    'End the loop at commitIndex, on leaders and on followers. Test lastApplied < commitIndex before each entry: when the two are equal, nothing is left to apply.',
  ],
  source: 'Raft §5.3, Fig. 2 (rules for all servers)',
  step: 4,
  affects: ['applyCommitted'],
};
