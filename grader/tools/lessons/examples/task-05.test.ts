import { expect, test } from 'vitest';
import { isUpToDate, onRequestVote } from '../../../../solutions/task-05-election-restriction/election.ts';
import { logOf, put } from '../../../protocols/raft/script.ts';
import { uncompactedLog } from '../../../protocols/raft/log.ts';
import type { RequestVote, RequestVoteReply } from '../../../protocols/raft/messages.ts';
import type { RaftContext } from '../../../protocols/raft/parts.ts';
import { freshRaftState, type RaftState } from '../../../protocols/raft/state.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { gridFigure, indexHeadings, logCells } from '../figures/grid-figure.ts';
import { LessonRun, type LessonSetup } from '../lesson-run.ts';

const TASK = 'task-05-election-restriction';
const endOf = (...terms: readonly number[]) => ({ lastLogIndex: terms.length, lastLogTerm: terms.at(-1) ?? 0 });

/** S1 has committed entry 2 in term 2 and crashed. S3 has a longer log from term 1. */
async function loseLeader(setup: Partial<LessonSetup> = {}) {
  const run = await LessonRun.start<RaftState>(TASK, {
    servers: 3,
    start: {
      S1: { currentTerm: 1, log: logOf(1) },
      S2: { currentTerm: 1, log: logOf(1) },
      S3: { currentTerm: 2, log: logOf(1, 1, 1) },
    },
    ...setup,
  });
  await run.fire('S1', 'election');
  await run.deliverAll({ among: ['S1', 'S2'] });
  await run.ask('S1', put('x'));
  await run.deliverAll({ among: ['S1', 'S2'] });
  await run.lose();
  expect(run.state('S1')).toMatchObject({ currentTerm: 2, commitIndex: 2 });
  await run.play({ do: 'crash', node: 'S1' });
  return run;
}

test('without the restriction, a leader replaces a committed entry', async () => {
  const run = await loseLeader({
    checkers: [],
    replace: {
      onRequestVote: (state: RaftState, message: RequestVote, ctx: RaftContext) =>
        onRequestVote(state, { ...message, lastLogTerm: message.term }, ctx),
    },
  });
  const rowsOf = (notes: Readonly<Record<string, string>>) =>
    Object.entries(notes).map(([label, note]) => ({ label, cells: logCells(run.state(label).log), note }));
  const before = rowsOf({ S1: 'commits entry 2, then crashes', S2: 'has the committed entry', S3: 'lacks it' });
  await run.fire('S3', 'election');
  await run.deliverAll({ among: ['S2', 'S3'] });

  expect(run.state('S3')).toMatchObject({ role: 'leader', currentTerm: 3 });
  expect(run.state('S2').log).toEqual(logOf(1, 1, 1));
  const after = rowsOf({ S1: 'down', S2: 'has lost the committed entry', S3: 'copies its log to S2' });
  const panels = [
    { caption: 'S1 leads term 2', headings: indexHeadings(3), rows: before },
    { caption: 'S3 wins term 3 with the vote of S2', rows: after },
  ];
  await expectFigure('task-05-wrong-leader', gridFigure('The wrong leader replaces a committed entry', panels));
});

test('with the restriction, only the server with the committed entry wins', async () => {
  const run = await loseLeader();
  const headingOf = (node: string) => {
    const terms = run.state(node).log.map(({ term }) => term);
    return `${node}\nlog [${terms.join(' ')}]`;
  };
  run.startDrawing({
    columns: { S2: headingOf('S2'), S3: headingOf('S3') },
    label: ({ message, reply }) => {
      if (reply) return (reply.value as RequestVoteReply).voteGranted ? 'vote granted' : 'rejected';
      const { lastLogIndex, lastLogTerm } = message as RequestVote;
      return `RequestVote: lastLogTerm ${lastLogTerm}, lastLogIndex ${lastLogIndex}`;
    },
    summary: ({ role, currentTerm }) => (currentTerm > 2 ? `${role} in term ${currentTerm}` : undefined),
  });
  for (const node of ['S3', 'S2']) {
    await run.fire(node, 'election');
    await run.deliverAll({ among: ['S2', 'S3'], type: 'RequestVote' });
  }

  expect(run.state('S2')).toMatchObject({ role: 'leader', currentTerm: 4 });
  expect(run.violatedRule).toBeUndefined();
  await expectFigure('task-05-restriction', run.figure('A voter rejects a candidate with an older log'));
});

test('a voter handles five requests', () => {
  const state = { ...freshRaftState(), currentTerm: 4, votedFor: 'S1', log: logOf(1, 2) };
  const ctx = { log: uncompactedLog, persist: () => Promise.resolve(), random: () => 0, setTimer: () => undefined };
  const ask = (candidateId: string, term: number, ...log: readonly number[]) =>
    onRequestVote(state, { type: 'RequestVote', term, candidateId, ...endOf(...log) }, ctx as unknown as RaftContext);

  expect(ask('S3', 4, 1, 2)).toEqual({ term: 4, voteGranted: false });
  expect(ask('S3', 5, 1)).toEqual({ term: 5, voteGranted: false });
  expect(ask('S4', 5, 1, 2)).toEqual({ term: 5, voteGranted: true });
  expect(ask('S4', 5, 1, 2)).toEqual({ term: 5, voteGranted: true });
  expect(ask('S5', 5, 1, 2, 3)).toEqual({ term: 5, voteGranted: false });
});

test('an equal log, or a shorter one with a higher last term, is up-to-date', () => {
  expect(isUpToDate(endOf(), endOf())).toBe(true);
  expect(isUpToDate(endOf(1, 2), endOf(1, 1, 1))).toBe(true);
});

test('a duplicate reply counts once', async () => {
  const run = await LessonRun.start<RaftState>(TASK, { servers: 5 });
  await run.fire('S1', 'election');
  await run.deliver({ to: 'S2' });
  await run.deliver(await run.deliver({ from: 'S2' }));
  expect(run.state('S1')).toMatchObject({ role: 'candidate', votesGranted: ['S1', 'S2'] });
});
