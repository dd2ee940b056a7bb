import { expect, test } from 'vitest';
import type { AppendEntries } from '../../../protocols/raft/messages.ts';
import type { RaftContext } from '../../../protocols/raft/parts.ts';
import type { Command, RaftState } from '../../../protocols/raft/state.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { gridFigure, indexHeadings } from '../figures/grid-figure.ts';
import { LessonRun, type LessonSetup } from '../lesson-run.ts';

const start = (setup: LessonSetup) => LessonRun.start<RaftState>('task-07-apply-channel', setup);
const put = (value: number, clientId: string): Command => ({ op: 'put', key: 'x', value, clientId, seq: 1 });
const valueOfX = ({ machine }: RaftState) => (machine['values'] as Map<string, number>).get('x');

test('a follower acknowledges entries while its state machine is busy', async () => {
  const run = await start({ servers: 3, hasSlowDisks: true });
  const finishWrite = (node: string) => run.play({ do: 'written', node });
  const replicateToS2 = async () => {
    await finishWrite('S1');
    await run.deliver({ to: 'S2' });
    await finishWrite('S2');
    await run.deliverAll({ among: ['S1', 'S2'] });
  };
  await run.fire('S1', 'election');
  await replicateToS2();
  await run.ask('S1', { command: put(1, 'c1') });
  await replicateToS2();

  run.startDrawing({
    columns: { S1: 'S1, leader', S2: 'S2, follower' },
    label: ({ message, reply }) => {
      if (reply) return 'success';
      const { entries, prevLogIndex, leaderCommit } = message as AppendEntries;
      return entries.length > 0
        ? `AppendEntries: entry ${prevLogIndex + 1}`
        : `heartbeat: leaderCommit ${leaderCommit}`;
    },
    summary: ({ commitIndex, lastApplied }, node) => {
      if (node === 'S1') return `commitIndex ${commitIndex}`;
      const activity = lastApplied < commitIndex ? `executing entry ${lastApplied + 1}` : 'state machine idle';
      return `commitIndex ${commitIndex}, lastApplied ${lastApplied}\n${activity}`;
    },
  });
  await run.fire('S1', 'heartbeat');
  await run.deliverAll({ among: ['S1', 'S2'] });
  await run.ask('S1', { command: put(2, 'c2') });
  await replicateToS2();
  expect(run.state('S1').commitIndex).toBe(2);
  expect(run.state('S2')).toMatchObject({ commitIndex: 1, lastApplied: 0 });
  await run.fire('S2', 'work 1');

  expect(run.state('S2').lastApplied).toBe(1);
  await expectFigure('task-07-slow-machine', run.figure('Replication continues while the state machine is busy'));
});

/** S1 crashes before it replies to c1, which retries at S2. Also returns the value of x after each entry. */
async function retryAtNewLeader(setup: Omit<LessonSetup, 'servers'> = {}) {
  const run = await start({ servers: 3, ...setup });
  await run.fire('S1', 'election');
  await run.deliverAll();
  await run.ask('S1', { command: put(1, 'c1') });
  await run.deliverAll({ isReply: false });
  await run.play({ do: 'crash', node: 'S1' });
  await run.fire('S2', 'election');
  for (const command of [put(2, 'c2'), put(1, 'c1'), { op: 'get', key: 'x', clientId: 'c3', seq: 1 }]) {
    await run.deliverAll({ among: ['S2', 'S3'] });
    await run.ask('S2', { command });
  }
  await run.deliverAll({ among: ['S2', 'S3'] });
  const states = run.events.flatMap((event) =>
    event.kind === 'step' && event.node === 'S2' && event.changed.includes('lastApplied')
      ? [event.after as unknown as RaftState]
      : [],
  );
  return { run, values: states.map(valueOfX) };
}

test('sessions keep a retry from overwriting a later write', async () => {
  const { run, values } = await retryAtNewLeader();
  const withoutSessions = await retryAtNewLeader({
    checkers: [],
    replace: {
      onCommitAdvanced(state: RaftState, ctx: RaftContext) {
        const applyAll = async () => {
          while (state.lastApplied < state.commitIndex) {
            const index = state.lastApplied + 1;
            for (const { command } of ctx.log.entriesFrom(state, index).slice(0, 1))
              await ctx.execute(state.machine, { index, command });
            state.lastApplied = index;
          }
        };
        void ctx.runExclusive(applyAll);
      },
    },
  });
  expect(values).toEqual([1, 2, 2, 2]);
  expect(withoutSessions.values).toEqual([1, 2, 1, 1]);
  expect(run.clientReplies('S1')).toEqual([]);
  expect(run.clientReplies('S2').at(-1)).toEqual({ ok: true, value: 2 });

  const commands = run.state('S2').log.map(({ command }) => command);
  const commandRow = (label: string, textOf: (command: Command) => string) => ({
    label,
    cells: commands.map((command) => ({ text: textOf(command), fill: command.clientId === 'c1' ? 1 : 2 })),
  });
  const valueRow = (label: string, row: typeof values) => ({
    label,
    cells: row.map((value, i) => ({ text: `x = ${value}`, ...(value !== values[i] && { fill: 'bad' as const }) })),
  });
  const panels = [
    {
      caption: 'The log',
      headings: indexHeadings(commands.length),
      rows: [
        commandRow('command', (one) => (one.op === 'put' ? `put x = ${JSON.stringify(one.value)}` : `${one.op} x`)),
        commandRow('request', ({ clientId, seq }) => `${clientId}, seq ${seq}`),
      ],
    },
    {
      caption: 'The state machine after each entry',
      rows: [valueRow('without sessions', withoutSessions.values), valueRow('with sessions', values)],
    },
  ];
  await expectFigure('task-07-retry', gridFigure('A retry with and without deduplication', panels));
});

test('a restarted server rebuilds its sessions from the log', async () => {
  const { run } = await retryAtNewLeader();
  await run.lose();
  await run.play({ do: 'restart', node: 'S1' });
  expect(run.state('S1').sessions).toEqual({});
  await run.fire('S2', 'heartbeat');
  await run.deliverAll();
  expect(run.state('S1').sessions).toEqual(run.state('S2').sessions);
});
