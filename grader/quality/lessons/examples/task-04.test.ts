import { expect, test } from 'vitest';
import {
  applyCommand,
  applyCommitted,
  digest,
  newMachine,
} from '../../../../solutions/task-04-state-machine/state-machine.ts';
import type { Plain } from '../../../harness/node/plain.ts';
import { logOf } from '../../../protocols/raft/data.ts';
import { uncompactedLog } from '../../../protocols/raft/log.ts';
import type { ApplyResult, RaftContext } from '../../../protocols/raft/parts.ts';
import { freshRaftState, type Command, type LogEntry } from '../../../protocols/raft/state.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { gridFigure, type GridRow } from '../figures/grid-figure.ts';

const commands: readonly Command[] = [
  { op: 'put', key: 'a', value: 1 },
  { op: 'cas', key: 'a', expected: 1, value: 2 },
  { op: 'cas', key: 'a', expected: 1, value: 3 },
  { op: 'put', key: 'b', value: 7 },
  { op: 'delete', key: 'a' },
];
const exampleLog = commands.map((command) => ({ term: 1, command }));

/** Starts a server, raises its commitIndex to each value in turn, and returns what it applied. */
function applyUpTo(log: LogEntry[], ...commitIndices: readonly number[]) {
  const state = { ...freshRaftState(), log, machine: newMachine() };
  const applied: { ok: boolean; store: string }[] = [];
  const apply = (_index: number, _entry: LogEntry, { ok }: ApplyResult) => {
    const values = Object.entries(JSON.parse(digest(state.machine)) as Record<string, number>);
    applied.push({ ok, store: values.map(([key, value]) => `${key} = ${value}`).join(', ') });
  };
  for (const commitIndex of commitIndices) {
    state.commitIndex = commitIndex;
    applyCommitted(state, { log: uncompactedLog, apply } as unknown as RaftContext);
  }
  return applied;
}

function labelOf(command: Command) {
  if (command.op === 'put') return `put ${command.key} = ${JSON.stringify(command.value)}`;
  if (command.op === 'cas')
    return `cas ${command.key} from ${JSON.stringify(command.expected)} to ${JSON.stringify(command.value)}`;
  return 'key' in command ? `${command.op} ${command.key}` : command.op;
}

test('a server applies the committed entries, including one that fails', async () => {
  const applied = applyUpTo(exampleLog, 4);
  expect(applied.map(({ ok }) => ok)).toEqual([true, true, false, true]);
  expect(applied.at(-1)?.store).toBe('a = 2, b = 7');
  expect(applyUpTo(exampleLog, 2, 4)).toEqual(applied);

  const rows = commands.map((command, i): GridRow => {
    const [label, text, outcome] = [String(i + 1), labelOf(command), applied[i]];
    if (!outcome) return { label, cells: [{ text }], note: 'not committed, so not applied' };
    const { ok, store } = outcome;
    return {
      label,
      cells: [{ text, fill: 1 }, { text: ok ? 'ok' : 'error', fill: ok ? 'good' : 'bad' }, { text: store }],
      note: i + 1 === applied.length ? `commitIndex = lastApplied = ${applied.length}` : '',
    };
  });
  const headings = ['index', 'command', 'result', 'store afterwards'];
  await expectFigure('task-04-apply', gridFigure('A server applies its committed entries', [{ headings, rows }]));
});

test('the loop stops at commitIndex', () => {
  expect(applyUpTo(logOf(1, 1, 1, 1, 1, 1, 1), 5)).toHaveLength(5);
});

test.each<[Plain, Plain, boolean]>([
  [[1, 2], [1, 2], true],
  [{ a: 1, b: 2 }, { b: 2, a: 1 }, true],
  ['1', 1, false],
])('cas compares %j with %j by content', (value, expected, ok) => {
  const machine = newMachine();
  applyCommand(machine, { index: 1, command: { op: 'put', key: 'k', value } });
  expect(applyCommand(machine, { index: 2, command: { op: 'cas', key: 'k', expected, value: 0 } }).ok).toBe(ok);
});

test('localeCompare treats two spellings of é as equal', () => {
  expect('\u00E9'.localeCompare('e\u0301')).toBe(0);
});
