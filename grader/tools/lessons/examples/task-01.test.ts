import { expect, test } from 'vitest';
import { logOf, put } from '../../../protocols/raft/script.ts';
import type { Answer, AppendEntries, AppendEntriesReply } from '../../../protocols/raft/messages.ts';
import type { RaftState } from '../../../protocols/raft/state.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { LessonRun } from '../lesson-run.ts';

const termsOf = (entries: readonly { term: number }[]) => `[${entries.map(({ term }) => term).join(' ')}]`;

/** S1 has just won term 8 with the vote of S3. S2 has a wrong entry 3 and no entry 4. */
async function electS1(replace = {}) {
  const run = await LessonRun.start<RaftState>('task-01-log-replication', {
    servers: 3,
    replace,
    start: {
      S1: { currentTerm: 7, log: logOf(5, 5, 7, 7) },
      S2: { currentTerm: 7, log: logOf(5, 5, 6) },
      S3: { currentTerm: 7, log: logOf(5, 5, 7, 7) },
    },
  });
  await run.fire('S1', 'election');
  await run.deliverAll({ type: 'RequestVote' });
  return run;
}

test('the leader steps back twice, then repairs the follower', async () => {
  const run = await electS1();
  run.startDrawing({
    columns: { S1: `S1, leader of term 8\nlog ${termsOf(run.state('S1').log)}`, S2: 'S2, follower' },
    label: ({ message, reply }) => {
      if (reply) return (reply.value as AppendEntriesReply).success ? 'success' : 'rejected';
      const { prevLogIndex, prevLogTerm, entries } = message as AppendEntries;
      return `prevLogIndex ${prevLogIndex}, prevLogTerm ${prevLogTerm}, entries ${termsOf(entries)}`;
    },
    summary: ({ role, log, nextIndex, matchIndex }) =>
      role === 'leader' ? `nextIndex ${nextIndex['S2']}, matchIndex ${matchIndex['S2']}` : `log ${termsOf(log)}`,
  });
  await run.deliverAll({ among: ['S1', 'S2'] });

  expect(run.state('S2').log).toEqual(run.state('S1').log);
  expect(run.state('S1')).toMatchObject({ currentTerm: 8, nextIndex: { S2: 5 }, matchIndex: { S2: 4 } });
  await expectFigure('task-01-repair', run.figure('A leader repairs the log of a follower'));
});

test('a leader that takes a success to confirm its whole log commits an entry with one copy', async () => {
  const run = await electS1({
    onAppendEntriesReply: (state: RaftState, { from, reply }: Answer<AppendEntries, AppendEntriesReply>) => {
      if (reply.success) state.matchIndex[from] = state.log.length;
      state.nextIndex[from] = reply.success ? state.log.length + 1 : (state.nextIndex[from] ?? 1) - 1;
    },
  });
  while (run.state('S1').matchIndex['S2'] === 0) {
    await run.fire('S1', 'heartbeat');
    await run.deliverAll();
  }
  await run.ask('S1', put('x'));
  await run.lose({ to: 'S3' });
  run.startDrawing({
    columns: { S1: 'S1, leader', S2: 'S2, follower' },
    label: ({ message, reply }) => {
      if (reply) return (reply.value as AppendEntriesReply).success ? 'success' : 'rejected';
      return (message as AppendEntries).entries.length > 1 ? 'entries 5 and 6' : 'entry 5';
    },
    summary: ({ role, log, matchIndex }) =>
      `${log.length} entries${role === 'leader' ? `, matchIndex ${matchIndex['S2']}` : ''}`,
  });
  await run.deliver({ from: 'S1', to: 'S2' });
  await run.ask('S1', put('y'));
  await run.lose({ from: 'S1' });
  await run.deliver({ from: 'S2', to: 'S1' });

  expect(run.state('S1')).toMatchObject({ commitIndex: 6, matchIndex: { S2: 6, S3: 4 } });
  expect(run.state('S2').log).toHaveLength(5);
  run.note('commits entry 6', { node: 'S1', fill: 'bad' });
  await expectFigure('task-01-hasty', run.figure('A leader counts a copy that does not exist'));
});
