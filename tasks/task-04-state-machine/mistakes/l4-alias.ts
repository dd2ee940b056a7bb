import type { Evidence, Mistake } from '#mistake';

const aliasingTest = 'shares nothing with the log or with its callers';

/** Whether a test case failed because mutating a returned result changed the state machine or the log. */
const leaksMutableResult = ({ rows }: Evidence): boolean =>
  rows({ test: aliasingTest, tag: 'caller-mutates-result' }).some(
    ({ kind, field }) => kind === 'machine-value-changed' || (kind === 'state' && field === 'log'),
  );

/** Whether a test case failed because the log was modified. */
const changesLog = ({ rows }: Evidence): boolean => rows({ kind: 'state', field: 'log' }).length > 0;

export const mistake: Mistake = {
  id: 'L4-ALIAS',
  title: 'the machine shares objects with the log or with its callers',
  symptom:
    'A caller changes a value that it has read, and the machine changes without a command. Or a later command changes a value in place, and with it the log entry that the value came from. If the object is frozen, the code throws instead.',
  why: 'In JavaScript a put stores a reference, and a get returns one. Nothing is copied unless you copy it.',
  fix: 'Return copies, and never change an object that came with a command: replace it by a new one.',
  hints: [
    'A client reads a list and sorts it. Who else holds that same array?',
    'Only commands from the log change a state machine (Raft §2, Fig. 1), and a committed entry never changes. A shared object breaks both rules.',
    'Return a copy from get, with structuredClone for instance. In put and cas store the new value as a whole, don’t merge it into the old object, and write nothing into the command itself.',
  ],
  source: 'Raft §2, Fig. 1',
  affects: ['applyCommand', 'applyCommitted'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'when a caller changed a result, the machine changed too',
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
      says: 'the code tried to change a frozen command, or a value in it',
      seen: ({ found }) => found('G-ALIAS'),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'a stored value, or the command, is changed in place',
      find: (code) => {
        const handler = code.in('applyCommand');
        return (
          handler.writes('command.value', 'command.expected', 'command.key')[0] ??
          handler.calls('assign').find(({ args: [target] }) => target?.reads('command') ?? false)
        );
      },
      examples: {
        wrong: [
          'export function applyCommand(m, { index, command }) { command.value = JSON.stringify(command.value); m.set(command.key, command.value); }',
          'export function applyCommand(m, { index, command }) { Object.assign(command, { index }); m.set(command.key, command); }',
        ],
        right: [
          'export function applyCommand(m, { index, command }) { m.set(command.key, structuredClone(command.value)); return { ok: true, value: null }; }',
        ],
      },
    },
  ],
};
