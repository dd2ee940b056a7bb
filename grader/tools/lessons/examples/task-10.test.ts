import { expect, test } from 'vitest';
import * as reference from '../../../../solutions/task-10-linearizable-kv/linearizable-kv.ts';
import {
  checkLinearizable,
  operationsIn,
  registerSpecification,
  type Operation,
} from '../../../harness/checkers/linearizability/index.ts';
import { describeKvReply } from '../../../explain/transcript/describe-kv.ts';
import type { KvOperation, KvReply, KvRequest } from '../../../harness/node/kv.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import type { AppendEntries } from '../../../protocols/raft/messages.ts';
import type { RaftState } from '../../../protocols/raft/state.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { timelineFigure, type Interval, type Timeline } from '../figures/timeline-figure.ts';
import { LessonRun, type LessonSetup } from '../lesson-run.ts';

type Run = LessonRun<RaftState>;

const servers = ['S1', 'S2', 'S3'];
const read: KvOperation = { type: 'read', key: 'x' };
const write = (value: number): KvOperation => ({ type: 'write', key: 'x', value });
const verdictOf = (history: readonly Operation[]) => checkLinearizable(history, registerSpecification).verdict;

/** S1 leads, and C2 has written x = 0. C1 sends its requests to `serverOfC1`. */
async function startStore(serverOfC1: NodeId, setup: Partial<LessonSetup> = {}): Promise<Run> {
  const run = await LessonRun.start<RaftState>('task-10-linearizable-kv', {
    servers: 3,
    clients: 2,
    start: { C1: { leaderId: serverOfC1 }, C2: { leaderId: 'S1' } },
    ...setup,
  });
  await run.fire('S1', 'election');
  await run.deliverAll();
  await run.ask('C2', write(0));
  await run.deliverAll();
  return run;
}

/** Delivers a client's request and commits it. Returns the position in the trace at which it has taken effect. */
async function commit(run: Run, client: NodeId) {
  await run.deliver({ from: client });
  await run.deliverAll({ among: servers });
  return { client, at: run.events.length - 0.5 };
}

/** Returns what a completed read or write did, such as `read 0`. */
function effectOf({ call, result }: Operation): string {
  const [operation, reply] = [call as KvOperation, result as KvReply];
  const value = operation.type === 'write' ? operation.value : reply.type === 'read_ok' && reply.value;
  return `${operation.type} ${JSON.stringify(value)}`;
}

/** Draws the operations after the initial write, with their linearization points. */
function timelineOf(name: string, run: Run, points: readonly { client: NodeId; at: number }[] = []): Timeline {
  const history = operationsIn(run.events);
  const intervalOf = (operation: Operation): Interval => {
    const { client, invokedAt: start, returnedAt: end = Infinity } = operation;
    const point = points.find((one) => one.client === client && start < one.at && one.at < end)?.at;
    return {
      start,
      end,
      point,
      text: effectOf(operation),
      fill: (operation.call as KvOperation).type === 'write' ? 2 : 1,
    };
  };
  return {
    caption: `History ${name}: ${verdictOf(history) === 'linearizable' ? '' : 'not '}linearizable`,
    rows: ['C1', 'C2'].map((label) => ({
      label,
      intervals: history
        .slice(1)
        .filter(({ client }) => client === label)
        .map(intervalOf),
    })),
  };
}

/** C2 reads twice while C1's write is running. */
async function overlappingReads() {
  const run = await startStore('S1');
  await run.ask('C1', write(1));
  await run.ask('C2', read);
  const points = [await commit(run, 'C2')];
  await run.deliver({ to: 'C2' });
  points.push(await commit(run, 'C1'));
  await run.ask('C2', read);
  points.push(await commit(run, 'C2'));
  await run.deliver({ to: 'C2' });
  await run.deliver({ to: 'C1' });
  return { run, points };
}

const readLocally: typeof reference.onRequest = async (state, request, ctx, parts) =>
  request.type === 'read'
    ? reference.toReply(request, ctx.query(state, { op: 'get', key: request.key }))
    : reference.onRequest(state, request, ctx, parts);

/** S2 replaces the partitioned S1 and commits C1's write. Then C2 reads from S1. */
async function readFromOldLeader(onRequest: typeof reference.onRequest) {
  const run = await startStore('S2', { replace: { onRequest }, checkers: ['LIN'] });
  run.startDrawing({
    columns: { C2: 'C2', S1: 'S1', S2: 'S2', C1: 'C1' },
    label: ({ from, to, reply }) => {
      if (servers.includes(from) && servers.includes(to)) return null;
      if (reply) return describeKvReply(reply.value);
      return from === 'C1' ? 'write x = 1' : 'read x';
    },
    summary: ({ role, currentTerm }) => (role === 'leader' ? `leader of term ${currentTerm}` : undefined),
  });
  await run.play({ do: 'cut', node: 'S1' });
  run.note('a partition cuts S1 off from S2 and S3');
  await run.fire('S2', 'election');
  await run.deliverAll({ among: ['S2', 'S3'] });
  await run.ask('C1', write(1));
  await run.deliverAll({ among: ['C1', 'S2', 'S3'] });
  await run.ask('C2', read);
  await run.deliverAll({ among: ['C2', 'S1'] });
  return run;
}

test('a read may miss a write that overlaps it, but not one that has ended', async () => {
  const { run, points } = await overlappingReads();
  const stale = await readFromOldLeader(readLocally);
  const histories = [run, stale].map(({ events }) => operationsIn(events));

  expect(histories.map((history) => history.slice(1).map(({ result }) => result))).toMatchObject([
    [{ type: 'write_ok' }, { value: 0 }, { value: 1 }],
    [{ type: 'write_ok' }, { value: 0 }],
  ]);
  expect(histories.map(verdictOf)).toEqual(['linearizable', 'violated']);
  const timelines = [timelineOf('A', run, points), timelineOf('B', stale)];
  await expectFigure('task-10-histories', timelineFigure('A linearizable history and a stale read', timelines));
});

test('a partitioned leader still believes that it leads', async () => {
  const run = await readFromOldLeader(readLocally);

  expect(['S1', 'S2'].map((server) => run.state(server).role)).toEqual(['leader', 'leader']);
  await expectFigure('task-10-old-leader', run.figure('A deposed leader serves a stale read'));
});

test('a partitioned leader cannot complete a read that goes through the log', async () => {
  const run = await readFromOldLeader(reference.onRequest);

  expect(operationsIn(run.events).at(-1)?.result).toBeUndefined();
});

test('reading 1 and then 0 during one write is not linearizable', async () => {
  const { run } = await overlappingReads();
  const history: readonly Operation[] = operationsIn(run.events);
  const [first, second] = history.slice(-2) as [Operation, Operation];
  const swapped = [
    { ...first, result: second.result },
    { ...second, result: first.result },
  ];

  expect(verdictOf([...history.slice(0, -2), ...swapped])).toBe('violated');
});

test('a write takes effect after its client got error 13', async () => {
  const run = await startStore('S1');
  let showsMessages = true;
  run.startDrawing({
    columns: { C1: 'C1', S1: 'S1, leader', S3: 'S3', S2: 'S2' },
    label: ({ from, to, message, reply }) => {
      if (!showsMessages) return null;
      if (to === 'C1') return describeKvReply(reply?.value);
      if (from === 'C1') return 'write x = 1';
      if (message.type === 'RequestVote') return reply ? null : message.type;
      if (reply) return to === 'S1' ? 'success' : null;
      return (message as AppendEntries).entries.length > 0 ? message.type : null;
    },
  });
  await run.ask('C1', write(1));
  await run.deliver({ from: 'C1' });
  const index = run.state('S1').commitIndex + 1;
  await run.deliver({ from: 'S1', to: 'S3' });
  run.note('stores the write', { node: 'S3' });
  await run.lose({ from: 'S3' });
  await run.fire('S2', 'election');
  await run.deliver({ from: 'S2', to: 'S1' });
  expect(run.state('S1').role).toBe('follower');
  run.note("steps down: 'unknown'", { node: 'S1', fill: 2 });
  const { reply } = await run.deliver({ to: 'C1' });
  expect(reply?.value).toMatchObject({ code: 13 });

  showsMessages = false;
  await run.deliverAll({ among: ['S2', 'S3'] });
  await run.fire('S3', 'election');
  await run.deliverAll({ among: ['S2', 'S3'] });
  expect(run.state('S3').role).toBe('leader');
  expect(run.state('S3').lastApplied).toBeGreaterThan(index);
  run.note('wins a later election,\ncommits the write', { node: 'S3', fill: 'good' });
  await expectFigure('task-10-unknown', run.figure('A write takes effect although its leader stepped down'));
});

test.each([
  ['the same', 0, { type: 'cas_ok' }],
  ['a new', 1, { code: 22 }],
])('a cas is retried with %s sequence number', async (_name, increment, result) => {
  const cas = { type: 'cas', key: 'x', from: 0, to: 1 } as const;
  const perform: typeof reference.perform = async (_state, operation, ctx) => {
    const send = (seq: number) => ctx.rpc('S1', { ...operation, clientId: ctx.id, seq } as KvRequest);
    await send(1);
    return { type: 'ok', result: (await send(1 + increment)) as KvReply };
  };
  const run = await startStore('S1', { replace: { perform }, checkers: [] });
  await run.ask('C1', cas);
  await run.deliverAll();

  expect(operationsIn(run.events).at(-1)?.result).toMatchObject(result);
});
