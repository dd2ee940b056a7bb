import { expect, test } from 'vitest';
import { onAppendEntries } from '../../../../solutions/task-02-log-matching/log-matching.ts';
import { logOf, put } from '../../../protocols/raft/script.ts';
import { uncompactedLog } from '../../../protocols/raft/log.ts';
import type { AppendEntries, AppendEntriesReply } from '../../../protocols/raft/messages.ts';
import type { RaftContext } from '../../../protocols/raft/parts.ts';
import { freshRaftState, type LogEntry, type RaftState } from '../../../protocols/raft/state.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { gridFigure, indexHeadings, logCells } from '../figures/grid-figure.ts';
import { LessonRun } from '../lesson-run.ts';

const context = { log: uncompactedLog, persist: () => Promise.resolve() } as unknown as RaftContext;
const termsOf = (entries: readonly LogEntry[]) => `[${entries.map(({ term }) => term).join(' ')}]`;
const followerWith = (log: LogEntry[]): RaftState => ({ ...freshRaftState(), currentTerm: 2, log });
const leaderLog = logOf(1, 2, 3, 3);

function message(prevLogIndex: number, count: number, leaderCommit = 0): AppendEntries {
  const prevLogTerm = leaderLog[prevLogIndex - 1]?.term ?? 0;
  const entries = leaderLog.slice(prevLogIndex, prevLogIndex + count);
  return { type: 'AppendEntries', term: 3, leaderId: 'S1', prevLogIndex, prevLogTerm, entries, leaderCommit };
}

test('a follower that always truncates loses a committed entry', async () => {
  const run = await LessonRun.start<RaftState>('task-02-log-matching', {
    servers: 3,
    checkers: ['LC'],
    replace: {
      onAppendEntries: (state: RaftState, request: AppendEntries, ctx: RaftContext) => {
        state.log = state.log.slice(0, request.prevLogIndex);
        return onAppendEntries(state, request, ctx);
      },
    },
  });
  await run.fire('S1', 'election');
  await run.deliverAll();
  await run.ask('S1', put('x'));
  await run.ask('S1', put('y'));
  await run.lose({ to: 'S3' });
  const listOf = ({ length }: readonly LogEntry[]) => ['no entries', 'entry 1', 'entries 1 and 2'][length];
  run.startDrawing({
    columns: { S1: 'S1, leader', S2: 'S2, follower that\nalways truncates' },
    label: ({ message: request, reply }) => {
      if (reply) return (reply.value as AppendEntriesReply).success ? 'success' : 'rejected';
      const { entries } = request as AppendEntries;
      return `${entries.length > 1 ? 'newer' : 'delayed older'} message: ${listOf(entries)}`;
    },
    summary: ({ role, log, commitIndex }) => (role === 'leader' ? `commitIndex ${commitIndex}` : `has ${listOf(log)}`),
  });
  for (const envelope of run.inFlight({ to: 'S2' }).toReversed()) {
    await run.deliver(envelope);
    if (run.state('S1').commitIndex === 0) await run.deliver({ from: 'S2' });
  }
  expect(run.state('S1').commitIndex).toBe(2);
  expect(run.state('S2').log).toHaveLength(1);
  run.note('entry 2 is gone', { node: 'S2', fill: 'bad' });
  await expectFigure('task-02-late-message', run.figure('A late message deletes a committed entry'));

  await run.play({ do: 'crash', node: 'S1' });
  await run.fire('S2', 'election');
  await run.deliver({ from: 'S2', to: 'S3' });
  await run.deliver({ from: 'S3', to: 'S2' });
  expect(run.violatedRule).toBe('LC');
});

test('the follower truncates only at a conflict', async () => {
  const state = followerWith(logOf(1, 2, 2, 2));
  const before = [
    { label: 'the leader', cells: logCells(leaderLog) },
    { label: 'S2 at the start', cells: logCells(state.log) },
  ];
  const messages = { A: message(3, 0), B: message(2, 1), C: message(3, 1) };
  const rows = Object.entries(messages).map(([name, request]) => ({
    label: `${name}: prevLogIndex ${request.prevLogIndex}, prevLogTerm ${request.prevLogTerm}, entries ${termsOf(request.entries)}`,
    note: onAppendEntries(state, request, context).success ? 'success' : 'rejected',
    cells: logCells(state.log),
  }));

  expect(rows.map(({ note, cells }) => `${note} ${cells.map(({ text }) => text).join('')}`)).toEqual([
    'rejected 1222',
    'success 123',
    'success 1233',
  ]);
  const panels = [
    { headings: indexHeadings(leaderLog.length), rows: before },
    { caption: 'The log of S2 after each message', rows },
  ];
  await expectFigure('task-02-repair', gridFigure('A follower repairs its log', panels));
});

test('the follower commits only verified entries', async () => {
  const state = followerWith(logOf(1, 2, 2, 2));
  const request = message(2, 0, 3);
  onAppendEntries(state, request, context);
  const row = (label: string, log: readonly LogEntry[], commitIndex: number) => ({
    label,
    cells: logCells(log).map((cell, i) => ({ ...cell, isMarked: i < commitIndex })),
    note: `commitIndex ${commitIndex} (thick borders)`,
  });

  expect(state.commitIndex).toBe(2);
  const panel = {
    caption: `After a message with prevLogIndex ${request.prevLogIndex}, no entries and leaderCommit ${request.leaderCommit}`,
    headings: indexHeadings(leaderLog.length),
    rows: [row('the leader', leaderLog, request.leaderCommit), row('S2', state.log, state.commitIndex)],
  };
  await expectFigure('task-02-verified', gridFigure('A follower commits only verified entries', [panel]));
});

test.each([
  [0, 1],
  [2, 2],
])('a heartbeat that verifies entry 1 takes commitIndex from %i to %i', (commitIndex, expected) => {
  const state = { ...followerWith(logOf(1, 2, 2)), commitIndex };
  onAppendEntries(state, message(1, 0, 3), context);
  expect(state.commitIndex).toBe(expected);
  expect(state.log).toHaveLength(3);
});
