import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-TWO-DRAINS',
  title: 'a commit starts a second apply loop, and both loops apply the same entries',
  symptom:
    'With a fast state machine, everything works. With a slow one, commitIndex rises again before the previous entry is done. The state machine then gets an entry twice, or out of order.',
  why: 'Running a loop in each call works while the state machine is fast. With a slow state machine, the first loop is still waiting when the second starts.',
  hints: [
    'The state machine takes a second to apply entry 5. Meanwhile entry 6 is committed, and onCommitAdvanced is called again. Which entry does the second call start with?',
    'Entries must be applied one at a time, in log order (Raft Fig. 2, rules for all servers). Two loops that read the same lastApplied break that order.',
    "Set a flag in state.own before the first await, and start no loop while it is set. Clear it only when the loop has caught up, with no await after the last check of commitIndex. Or apply each entry inside ctx.runExclusive, and read lastApplied only there. A queue alone doesn't help if two loops read from it.",
  ],
  source: 'Raft §5.3, Fig. 2 (rules for all servers)',
  step: 1,
  affects: ['onCommitAdvanced'],
};
