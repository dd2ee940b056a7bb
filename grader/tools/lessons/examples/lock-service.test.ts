import { expect, test } from 'vitest';
import * as reference from '../../../../solutions/electives/lock-service/lock-service.ts';
import type { Context, NodeId } from '../../../harness/node/node.ts';
import { increment, type LockClient } from '../../../protocols/lock-service/client.ts';
import type { ClientMessage, LockCommand } from '../../../protocols/lock-service/messages.ts';
import type { LockServicePart, LockState, StorageState } from '../../../protocols/lock-service/parts.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { gridFigure } from '../figures/grid-figure.ts';
import { LessonRun, type Drawing, type LessonSetup } from '../lesson-run.ts';

/** The fields of the replica S1, the storage server S2 and the clients. Each node has only its own. */
type State = LockState & StorageState & LockClient;
type Run = LessonRun<State>;

function leaseIn({ machine }: LockState) {
  return (machine['leases'] as Map<string, { token: number; since: number }> | undefined)?.get('a');
}

const drawing: Drawing<State> = {
  columns: { S1: 'lock service', C1: 'C1', C2: 'C2', S2: 'storage server' },
  label: ({ message, reply }) => {
    const request = message as ClientMessage;
    const { token, value, error } = (reply?.value ?? {}) as { token?: number; value?: number; error?: string };
    if (request.type === 'LockRequest') {
      if (request.command.op !== 'acquire') return null;
      return reply ? `token ${token}` : 'acquire';
    }
    if (request.type === 'StorageRead') return reply ? `counter is ${value ?? 0}` : `read, token ${request.token}`;
    return reply ? (error ?? 'ok') : `write ${JSON.stringify(request.value)}, token ${request.token}`;
  },
  summary: ({ fences }, node) => (node === 'S2' && 'a' in fences ? `highest token ${Number(fences['a'])}` : undefined),
};

/** Starts an increment, and stops when the client has sent its request of this phase. */
async function runUntil(run: Run, client: NodeId, phase: LockClient['lockPhase']) {
  await run.ask(client, increment('a'));
  while (run.state(client).lockPhase !== phase) await run.deliver({ among: [client, 'S1', 'S2'] });
}

const finish = (run: Run, client: NodeId) => run.deliverAll({ among: [client, 'S1', 'S2'] });

/** Returns a run in which C1 has read the counter, its write is delayed, and its lease has expired. */
async function freezeC1(setup: Partial<LessonSetup> = {}) {
  const run = await LessonRun.start<State>('lock-service', { servers: 2, clients: 2, ...setup });
  await run.fire('S1', 'election');
  run.startDrawing(drawing);
  await runUntil(run, 'C1', 'write');
  run.note('freezes', { node: 'C1', fill: 'bad' });
  while (leaseIn(run.state('S1'))) await run.fire('S1', 'heartbeat');
  run.note('lease expires', { node: 'S1', fill: 2 });
  return run;
}

/** Applies the commands as entries 1, 2 and so on. */
function applyAll(commands: readonly LockCommand[]) {
  const state: LockState = { machine: {}, own: {} };
  return commands.map((command, i) => {
    const result = reference.applyEntry(state, { index: i + 1, term: 1, command }, {} as Context);
    return { index: i + 1, command, result, lease: leaseIn(state) };
  });
}

const acquire: LockCommand = { op: 'acquire', lock: 'a', client: 'C1', seq: 1, ttlMs: 400 };

test('the storage server rejects the write of a former holder', async () => {
  const run = await freezeC1();
  await runUntil(run, 'C2', 'write');
  run.note('wakes up', { node: 'C1' });
  await finish(run, 'C1');
  await finish(run, 'C2');

  expect([run.state('C1').token, run.state('C2').token]).toEqual([2, 5]);
  expect(run.clientReplies('C1')).toMatchObject([{ ok: false, error: 'fenced' }]);
  expect(run.clientReplies('C2')).toMatchObject([{ ok: true, value: 1 }]);
  await expectFigure('lock-service-fencing', run.figure('A fencing token stops the write of a former holder'));
});

test('an update is lost unless the read raises the highest token', async () => {
  const onRead: LockServicePart['onRead'] = ({ values }, { lock }) => ({ ok: true, value: values[lock] ?? null });
  const run = await freezeC1({ replace: { onRead }, checkers: [] });
  await runUntil(run, 'C2', 'write');
  await finish(run, 'C1');
  await finish(run, 'C2');

  for (const client of ['C1', 'C2']) expect(run.clientReplies(client)).toMatchObject([{ ok: true, value: 1 }]);
  expect(run.state('S2').values).toEqual({ a: 1 });
});

test('a late write is harmless before the next holder has read', async () => {
  const run = await freezeC1();
  await runUntil(run, 'C2', 'read');
  await finish(run, 'C1');
  expect(run.state('S2').values).toEqual({ a: 1 });
  await finish(run, 'C2');

  expect(run.state('S2').values).toEqual({ a: 2 });
});

test('an expire command ends only the lease that it names', async () => {
  const entries = applyAll([
    acquire,
    { op: 'renew', lock: 'a', client: 'C1', seq: 2, token: 1, ttlMs: 400 },
    { op: 'expire', lock: 'a', since: 1 },
    { op: 'expire', lock: 'a', since: 2 },
  ]);
  expect(entries.map(({ result }) => result.ok)).toEqual([true, true, false, true]);
  expect(entries.map(({ lease }) => lease?.since)).toEqual([1, 2, 2, undefined]);

  const rows = entries.map(({ index, command, result, lease }) => ({
    label: String(index),
    cells: [
      { text: command.op === 'expire' ? `expire, since ${command.since}` : `${command.op} by ${command.client}` },
      result.ok ? { text: 'ok', fill: 'good' as const } : { text: result.error, fill: 'bad' as const },
      lease ? { text: `token ${lease.token}, since ${lease.since}`, fill: lease.since } : { text: 'none' },
    ],
  }));
  const headings = ['index', 'command', 'result', 'lease afterwards'];
  await expectFigure('lock-service-expiry', gridFigure('A renewal overtakes an expire command', [{ headings, rows }]));
});

test('a retry after the expiry gets the original token, and the lock stays free', () => {
  const entries = applyAll([acquire, { op: 'expire', lock: 'a', since: 1 }, acquire]);

  expect(entries.at(-1)).toMatchObject({ result: { ok: true, token: 1 }, lease: undefined });
});
