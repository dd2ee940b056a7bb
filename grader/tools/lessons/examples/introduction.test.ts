import { expect, test } from 'vitest';
import type { AppendEntries, RequestVote, RequestVoteReply } from '../../../protocols/raft/messages.ts';
import type { RaftState } from '../../../protocols/raft/state.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { gridFigure } from '../figures/grid-figure.ts';
import { LessonRun } from '../lesson-run.ts';

const startCluster = () => LessonRun.start<RaftState>('task-06-live-commitment', { servers: 3 });

test('two majorities of five servers share a server', async () => {
  const servers = ['S1', 'S2', 'S3', 'S4', 'S5'];
  const majorities = Array.from({ length: 2 ** servers.length }, (_, bits) =>
    servers.filter((_server, i) => (bits >> i) & 1),
  ).filter(({ length }) => length === 3);
  for (const first of majorities)
    for (const second of majorities) expect(first.filter((server) => second.includes(server))).not.toEqual([]);

  const [writers = [], voters = []] = [majorities[0], majorities.at(-1)];
  const row = (label: string, members: readonly string[], fill: number) => ({
    label,
    cells: servers.map((text) =>
      members.includes(text) ? { text, fill, isMarked: writers.includes(text) && voters.includes(text) } : null,
    ),
  });
  const rows = [row('stored the write', writers, 1), row('a later majority', voters, 2)];
  await expectFigure('introduction-majorities', gridFigure('Two majorities of five servers overlap', [{ rows }]));
});

test('a candidate wins with two of three votes', async () => {
  const run = await startCluster();
  run.startDrawing({
    columns: { S2: 'S2', S1: 'S1', S3: 'S3' },
    label: ({ message, reply }) => {
      if (reply) return (reply.value as RequestVoteReply).voteGranted ? 'vote granted' : 'vote denied';
      return `RequestVote, term ${(message as RequestVote).term}`;
    },
    summary: ({ role, currentTerm, votedFor }) =>
      votedFor === null ? undefined : `${role} in term ${currentTerm}\nvoted for ${votedFor}`,
  });
  run.note('election timeout', { node: 'S1', fill: 2 });
  await run.fire('S1', 'election');
  await run.lose({ to: 'S3' });
  await run.deliverAll({ type: 'RequestVote' });

  expect(run.state('S1')).toMatchObject({ role: 'leader', currentTerm: 1 });
  await expectFigure('introduction-election', run.figure('S1 wins an election although one message is lost').svg);
});

test('a write commits once two of three servers have stored it', async () => {
  const run = await startCluster();
  await run.fire('S1', 'election');
  await run.deliverAll();
  run.startDrawing({
    columns: { S2: 'S2, follower', S1: 'S1, leader', S3: 'S3, follower' },
    label: ({ message, reply }) => {
      const { entries, leaderCommit } = message as AppendEntries;
      if (reply) return entries.length > 0 ? 'success' : null;
      return entries.length > 0 ? 'AppendEntries: entry 1' : `heartbeat: leaderCommit ${leaderCommit}`;
    },
    summary: ({ log, lastApplied }) => {
      if (log.length === 0) return undefined;
      return lastApplied === 0 ? `stores entry ${log.length}` : `commits and applies\nentry ${lastApplied}`;
    },
  });
  run.note('client: put x = 1', { node: 'S1', fill: 2 });
  await run.ask('S1', { command: { op: 'put', key: 'x', value: 1 } });
  await run.lose({ to: 'S3' });
  expect(run.clientReplies('S1')).toEqual([]);
  await run.deliverAll();
  expect(run.clientReplies('S1')).toMatchObject([{ ok: true }]);
  run.note('to the client: ok', { node: 'S1', fill: 'good' });
  await run.fire('S1', 'heartbeat');
  await run.deliverAll({ isReply: false });

  expect(['S1', 'S2', 'S3'].map((node) => run.state(node).lastApplied)).toEqual([1, 1, 1]);
  await expectFigure('introduction-write', run.figure('One write, from the client to all three servers').svg);
});
