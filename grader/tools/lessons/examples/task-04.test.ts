import { expect, test } from 'vitest';
import {
  applyCommand,
  applyCommitted,
  digest,
  newMachine,
} from '../../../../solutions/task-04-state-machine/state-machine.ts';
import type { Plain } from '../../../harness/node/plain.ts';
import { logOf } from '../../../protocols/raft/script.ts';
import { uncompactedLog } from '../../../protocols/raft/log.ts';
import type { ApplyResult, RaftContext } from '../../../protocols/raft/parts.ts';
import { freshRaftState, type Command, type LogEntry, type RaftState } from '../../../protocols/raft/state.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { gridFigure, type GridRow } from '../figures/grid-figure.ts';
import { LessonRun } from '../lesson-run.ts';

const commands: readonly Command[] = [
  { op: 'put', key: 'a', value: 1 },
  { op: 'cas', key: 'a', expected: 1, value: 2 },
  { op: 'cas', key: 'a', expected: 1, value: 3 },
  { op: 'put', key: 'b', value: 7 },
];
const exampleLog = commands.map((command) => ({ term: 1, command }));

function storeOf({ machine }: RaftState) {
  const values = Object.entries(JSON.parse(digest(machine)) as Record<string, number>);
  return values.map(([key, value]) => `${key} = ${value}`).join(', ');
}

/** Starts a server, raises its commitIndex to each value in turn, and returns what it applied. */
function applyUpTo(log: LogEntry[], ...commitIndices: readonly number[]) {
  const state = { ...freshRaftState(), log, machine: newMachine() };
  const applied: { ok: boolean; store: string }[] = [];
  const apply = (_index: number, _entry: LogEntry, { ok }: ApplyResult) => {
    applied.push({ ok, store: storeOf(state) });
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

  const rows = applied.map(({ ok, store }, i): GridRow => ({
    label: String(i + 1),
    cells: [
      { text: labelOf(commands[i] as Command), fill: 1 },
      { text: ok ? 'ok' : 'error', fill: ok ? 'good' : 'bad' },
      { text: store },
    ],
  }));
  const headings = ['index', 'command', 'result', 'store afterwards'];
  await expectFigure('task-04-apply', gridFigure('A server applies its log', [{ headings, rows }]));
});

test('a server that applies its whole log keeps the effect of a replaced entry', async () => {
  const run = await LessonRun.start<RaftState>('task-04-state-machine', {
    servers: 3,
    checkers: ['LC'],
    replace: {
      applyCommitted: (state: RaftState, ctx: RaftContext) => {
        const { commitIndex } = state;
        state.commitIndex = state.log.length;
        applyCommitted(state, ctx);
        state.commitIndex = commitIndex;
      },
    },
  });
  const panel = (caption: string) => ({
    caption,
    headings: ['', 'entry 1', 'store'],
    rows: ['S1', 'S2', 'S3'].map((label): GridRow => {
      const state = run.state(label);
      const [entry] = state.log;
      const cell = entry
        ? { text: labelOf(entry.command), fill: entry.term === 1 ? (1 as const) : (2 as const) }
        : null;
      return { label, cells: [cell, { text: storeOf(state) || 'empty' }] };
    }),
  });
  await run.fire('S1', 'election');
  await run.deliverAll();
  await run.ask('S1', { command: { op: 'put', key: 'x', value: 1 } });
  await run.lose({ from: 'S1' });
  const before = panel('S1 leads term 1, but is cut off');
  await run.fire('S2', 'election');
  await run.deliverAll();
  await run.ask('S2', { command: { op: 'put', key: 'y', value: 2 } });
  await run.deliverAll();

  expect(run.state('S1').log).toEqual(run.state('S2').log);
  expect(['S1', 'S2'].map((id) => storeOf(run.state(id)))).toEqual(['x = 1', 'y = 2']);
  const after = panel('S2 wins term 2, and later repairs the log of S1');
  await expectFigure('task-04-replaced', gridFigure('Equal logs, different stores', [before, after]));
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
