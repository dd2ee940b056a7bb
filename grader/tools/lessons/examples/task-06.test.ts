import { expect, test } from 'vitest';
import type { AppendEntries } from '../../../protocols/raft/messages.ts';
import type { Applied, RaftContext } from '../../../protocols/raft/parts.ts';
import type { LogEntry, RaftState } from '../../../protocols/raft/state.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { LessonRun, type LessonSetup } from '../lesson-run.ts';

const put = (key: string, value: number) => ({ command: { op: 'put', key, value } });
const entryText = ({ term, command }: LogEntry) =>
  command.op === 'put' ? `put ${command.key} = ${JSON.stringify(command.value)}, term ${term}` : command.op;
const unknownOutcome = { ok: false, error: 'unknown' };

async function electS1(setup: LessonSetup) {
  const run = await LessonRun.start<RaftState>('task-06-live-commitment', setup);
  await run.fire('S1', 'election');
  await run.deliverAll();
  return run;
}

test('the second of four replies commits the entry', async () => {
  const run = await electS1({ servers: 5 });
  run.startDrawing({
    columns: { S1: 'S1, leader', S2: 'S2', S3: 'S3', S4: 'S4', S5: 'S5' },
    label: ({ message, reply }) => (reply ? 'success' : `entry ${(message as AppendEntries).prevLogIndex + 1}`),
    summary: ({ role, log, matchIndex, commitIndex }) => {
      if (role !== 'leader' || log.length === 0) return undefined;
      const copies = 1 + Object.values(matchIndex).filter((index) => index === log.length).length;
      return `stored on ${copies} of 5\ncommitIndex ${commitIndex}`;
    },
  });
  run.note('client: put x = 1', { node: 'S1', fill: 2 });
  await run.ask('S1', put('x', 1));
  for (const to of ['S2', 'S3']) await run.deliver({ to });
  await run.lose({ from: 'S1' });
  await run.deliver({ from: 'S3' });
  expect(run.clientReplies('S1')).toEqual([]);
  await run.deliver({ from: 'S2' });
  expect(run.clientReplies('S1')).toMatchObject([{ ok: true }]);
  run.note('to the client: ok', { node: 'S1', fill: 'good' });
  await expectFigure('task-06-majority', run.figure('A leader commits without waiting for two of its followers'));

  await run.fire('S1', 'heartbeat');
  await run.deliverAll();
  expect(['S4', 'S5'].map((node) => run.state(node).log.length)).toEqual([1, 1]);
});

/** S2 replaces the entry for which a client of S1 is waiting. */
async function replaceWaitingEntry(replace: LessonSetup['replace'] = {}) {
  const run = await electS1({ servers: 3, replace });
  run.startDrawing({
    columns: { S1: 'S1, leader of term 1', S2: 'S2' },
    label: ({ message }) => {
      if (message.type !== 'AppendEntries') return null;
      const { entries, leaderCommit } = message as AppendEntries;
      return `${entries.map(entryText).join(', ')}; leaderCommit ${leaderCommit}`;
    },
    summary: ({ log: [entry], lastApplied }, node) =>
      entry && node === 'S1' ? `${lastApplied === 0 ? 'stores' : 'applies'} entry 1:\n${entryText(entry)}` : undefined,
  });
  run.note('client: put x = 1', { node: 'S1', fill: 2 });
  await run.ask('S1', put('x', 1));
  await run.lose();
  await run.fire('S2', 'election');
  await run.deliverAll({ among: ['S2', 'S3'] });
  await run.ask('S2', put('y', 2));
  await run.deliverAll({ among: ['S2', 'S3'] });
  const { currentTerm, commitIndex } = run.state('S2');
  run.note(`wins term ${currentTerm} and commits\nits own entry ${commitIndex} with S3`, { node: 'S2' });
  await run.fire('S2', 'heartbeat');
  for (const heartbeat of run.inFlight({ to: 'S1' }).slice(-1)) await run.deliver(heartbeat);
  return run;
}

test('matching waiters by index alone reports success for a lost command', async () => {
  const run = await replaceWaitingEntry({
    onApplied(state: RaftState, { index, result }: Applied, ctx: RaftContext) {
      for (const waiter of state.waiting) if (waiter.index === index) ctx.reply(result, waiter.request);
      state.waiting = state.waiting.filter((waiter) => waiter.index !== index);
    },
  });
  expect(run.clientReplies('S1')).toMatchObject([{ ok: true }]);
  expect(run.violatedRule).toBe('ANSWER');
  run.note('to the client: ok\nbut put x = 1 is lost', { node: 'S1', fill: 'bad' });
  await expectFigure('task-06-wrong-client', run.figure('A client gets the result of a different entry'));
});

test('comparing the term gives that client an unknown outcome', async () => {
  expect((await replaceWaitingEntry()).clientReplies('S1')).toEqual([unknownOutcome]);
});

test('a single server commits when its write is done', async () => {
  const run = await electS1({ servers: 1 });
  await run.ask('S1', put('x', 1));
  expect(run.clientReplies('S1')).toMatchObject([{ ok: true }]);
});

test('a command with an unknown outcome can still take effect', async () => {
  const run = await electS1({ servers: 3 });
  await run.ask('S1', put('x', 1));
  await run.deliver({ to: 'S2' });
  await run.lose();
  await run.fire('S2', 'election');
  await run.deliverAll();
  await run.ask('S2', { command: { op: 'get', key: 'x' } });
  await run.deliverAll();

  expect(run.clientReplies('S1')).toEqual([unknownOutcome]);
  expect(run.clientReplies('S2')).toEqual([{ ok: true, value: 1 }]);
});
