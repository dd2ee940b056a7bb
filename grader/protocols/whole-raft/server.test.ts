import { expect, test } from 'vitest';
import type { ScriptStep } from '../../harness/cluster/scenario.ts';
import { runScenario } from '../../harness/cluster/simulation.ts';
import { notWritten, type Context, type NodeEvent } from '../../harness/node/node.ts';
import { crash, restart, wait } from '../../harness/suite/scenarios/script.ts';
import { openWith } from '../../testing/harness/small-cluster.ts';
import { wholeRaftFactory } from './factory.ts';

interface State {
  term: number;
  isLeader: boolean;
}

const idle = {
  fresh: (): State => ({ term: 0, isLeader: false }),
  step: () => undefined,
  status: (state: State) => ({ ...state, lastApplied: 0 }),
  durableFields: () => ['term'],
};

function run(functions: object, ...script: ScriptStep[]) {
  return runScenario({
    scenario: { name: 'test', servers: 2, clients: 1, script: [wait(50), ...script] },
    seed: 1,
    open: openWith(wholeRaftFactory.programOf({ wholeRaft: { ...idle, ...functions } } as never)),
    protocol: wholeRaftFactory.view,
    checkers: [],
  });
}

const atStart = (act: (ctx: Context) => unknown) => ({ step: (_: State, __: NodeEvent, ctx: Context) => act(ctx) });

test.each([
  ['fresh must return an object', { fresh: () => undefined }],
  ['durableFields must return an array of field names', { durableFields: () => 'term' }],
  ['durableFields lists “log”', { durableFields: () => ['term', 'log'] }],
  ['status must return { term, isLeader, lastApplied }', { status: () => undefined }],
  ['two whole numbers from 0', { status: () => ({ term: 0, isLeader: false, lastApplied: -1 }) }],
  ['and a boolean', { status: () => ({ term: 0, isLeader: 'no', lastApplied: 0 }) }],
  ['Answer clients with ctx.reply', atStart((ctx) => ctx.send('C1', { type: 'write_ok' }))],
  ['S1 has no peer named', atStart((ctx) => ctx.rpc('S1', { type: 'Ping' }))],
  ['A message must be an object with a `type` field', atStart((ctx) => ctx.send('S2', { term: 1 } as never))],
  ['ctx.apply needs a log index, which starts at 1', atStart((ctx) => ctx.apply(0, 'entry', null))],
  ['This task has no use for ctx.decide', atStart((ctx) => ctx.decide('x'))],
])('reports the error: %s', async (message, functions) => {
  expect((await run(functions)).error?.fault.summary).toContain(message);
});

test('needs durableFields only at a restart', async () => {
  const functions = { durableFields: () => notWritten('durableFields') };
  expect((await run(functions)).error).toBeUndefined();
  expect((await run(functions, crash('S1'), restart('S1'))).error?.fault.unwritten).toBe('durableFields');
});

test('passes messages and replies on as they were sent, and tells clients from servers', async () => {
  const seen: NodeEvent[] = [];
  const ping = { type: 'Ping', term: 1 };
  const step = (_: State, event: NodeEvent, ctx: Context) => {
    if (event.kind !== 'start') seen.push(event);
    else if (ctx.id === 'S1') ctx.send('S2', ping);
    return event.kind === 'start' ? undefined : { type: 'read_ok', value: 1 };
  };
  await run({ step }, { do: 'ask', node: 'C1', message: { type: 'read', key: 'x' } }, wait(50));
  expect(seen).toEqual([
    { kind: 'message', from: 'S1', message: ping },
    { kind: 'reply', from: 'S2', request: ping, reply: { type: 'read_ok', value: 1 } },
    { kind: 'client', message: { type: 'read', key: 'x', clientId: 'C1', seq: 1 } },
  ]);
});

test('reports leadership once per term', async () => {
  const step = (state: State, event: NodeEvent) => {
    if (event.kind === 'client') Object.assign(state, event.message);
  };
  const script = [1, 1, 2].map((term) => ({ do: 'ask', node: 'S1', message: { term, isLeader: true } }) as const);
  const { trace } = await run({ step }, ...script, wait(10));
  const reports = trace.events.flatMap((event) =>
    event.kind === 'leave' && event.departure.kind === 'decide' ? [event.departure.value] : [],
  );
  expect(reports).toEqual([{ $leads: 1 }, { $leads: 2 }]);
});

test('an operation that a player hands to a server gets a session, and a request keeps its own', async () => {
  const received: unknown[] = [];
  const step = (_: State, event: NodeEvent) => {
    if (event.kind === 'client') received.push(event.message);
  };
  const ask = (message: object): ScriptStep => ({ do: 'ask', node: 'S1', message });
  const read = { type: 'read', key: 'x' };
  await run({ step }, ask(read), ask(read), ask({ ...read, clientId: 'D1', seq: 7 }));
  expect(received).toEqual([
    { ...read, clientId: 'P1', seq: 1 },
    { ...read, clientId: 'P2', seq: 1 },
    { ...read, clientId: 'D1', seq: 7 },
  ]);
});
