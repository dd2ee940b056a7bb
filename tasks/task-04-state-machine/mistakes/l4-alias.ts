import type { Evidence, Mistake } from '#mistake';

const aliasingTest = 'shares no mutable objects between the store, the log and callers';

/** Whether a test case failed because mutating a returned result changed the state machine or the log. */
const leaksMutableResult = ({ rows }: Evidence): boolean =>
  rows({ test: aliasingTest, tag: 'caller-mutates-result' }).some(
    ({ kind, field }) => kind === 'machine-value-changed' || (kind === 'state' && field === 'log'),
  );

/** Whether a test case failed because the log was modified. */
const changesLog = ({ rows }: Evidence): boolean => rows({ kind: 'state', field: 'log' }).length > 0;

export const mistake: Mistake = {
  id: 'L4-ALIAS',
  title: 'the state machine shares objects with the log or with its callers',
  symptom:
    'A caller mutates a value that it has read, and the state machine changes without a command. Or a later command mutates a value in place, which also changes the log entry that holds it. If the object is frozen, the code throws instead.',
  why: 'In JavaScript a put stores a reference, and a get returns one. Nothing is copied unless you copy it.',
  fix: 'Return copies. Never mutate an object that came from a command; replace it with a new object.',
  hints: [
    "Which objects do your store, the log's commands and your results share? What else changes when a caller, or your own code, modifies one of them?",
    'Only commands from the log change a state machine (Raft §2, Fig. 1), and a committed entry never changes. A shared object breaks both rules.',
    'Return a copy from get, for example with structuredClone. In put and cas, replace the whole value instead of merging into the old object. Never modify the command itself.',
  ],
  source: 'Raft §2, Fig. 1',
  step: 5,
  affects: ['applyCommand', 'applyCommitted'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'mutating a returned result also changed the state machine or the log',
      seen: leaksMutableResult,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'applying entries changed the log',
      seen: changesLog,
    },
    {
      kind: 'rule',
      weight: 3,
      says: 'the code tried to mutate a frozen command, or a value inside it',
      seen: ({ found }) => found('G-ALIAS'),
    },
    {
      kind: 'test',
      weight: 2,
      says: 'the mutation happened while a command ran',
      seen: ({ found, cause }) => found('G-ALIAS') && cause?.function === 'applyCommand',
    },
  ],
};
