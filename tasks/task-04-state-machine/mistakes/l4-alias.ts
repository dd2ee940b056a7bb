import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-ALIAS',
  title: 'the state machine shares objects with the log or with its callers',
  symptom:
    'A caller mutates a value that it has read, and the state machine changes without a command. Or a later command mutates a value in place, which also changes the log entry that holds it. If the object is frozen, the code throws instead.',
  why: 'In JavaScript a put stores a reference, and a get returns one. Nothing is copied unless you copy it.',
  hints: [
    "Which objects do your store, the log's commands and your results share? What else changes when a caller, or your own code, modifies one of them?",
    'Only commands from the log change a state machine (Raft §2, Fig. 1), and a committed entry never changes. A shared object breaks both rules.',
    'Return a copy from get, for example with structuredClone. In put and cas, replace the whole value instead of merging into the old object. Never modify the command itself.',
  ],
  source: 'Raft §2, Fig. 1',
  step: 5,
  affects: ['applyCommand', 'applyCommitted'],
};
