import { describe, expect, test } from 'vitest';
import { encode } from '../../harness/kernel/json.ts';
import type { Message, NodeProgram } from '../../harness/node/node.ts';
import { DiskProblem } from './node-disk.ts';
import { forwarding } from '../../testing/processes/programs.ts';
import { createSessionFixture, startSession } from '../../testing/processes/session-fixture.ts';

const store = forwarding as unknown as NodeProgram<never>;

/** Builds a node program from a step function. */
function program(
  step: NodeProgram<Record<string, unknown>>['step'],
  durable: readonly string[] = [],
): NodeProgram<never> {
  return { fresh: () => ({ count: 0 }), durable, step } as unknown as NodeProgram<never>;
}

describe('init', () => {
  test('is acknowledged when repeated, but starts the node only once', async () => {
    let starts = 0;
    const fixture = await startSession(
      program((_state, event) => {
        if (event.kind === 'start') starts++;
        return undefined;
      }),
    );
    await fixture.receive('c0', { type: 'init', msg_id: 2, node_id: 'n1', node_ids: ['n1'] });
    expect(fixture.sent).toEqual(
      [1, 2].map((id) => ({ src: 'n1', dest: 'c0', body: { type: 'init_ok', in_reply_to: id } })),
    );
    expect(starts).toBe(1);
  });

  test.each([
    [{ node_ids: ['n1'] }],
    [{ node_id: 'n1' }],
    [{ node_id: 'n1', node_ids: ['n2'] }],
    [{ node_id: 'n1', node_ids: 'n1' }],
    [{ node_id: 1, node_ids: [1] }],
  ])('%j is malformed', async (fields) => {
    const fixture = createSessionFixture(store);
    await fixture.receive('c0', { type: 'init', msg_id: 1, ...fields });
    expect(fixture.sentTo('c0')).toMatchObject([{ type: 'error', code: 12, in_reply_to: 1 }]);
  });

  test('must come first and fixes the node id', async () => {
    const fixture = createSessionFixture(store);
    await fixture.receive('c1', { type: 'read', key: 0, msg_id: 5 });
    await fixture.receive('c0', { type: 'init', msg_id: 1, node_id: 'n1', node_ids: ['n1'] });
    await fixture.receive('c0', { type: 'init', msg_id: 2, node_id: 'n2', node_ids: ['n2'] });
    expect(fixture.sent.map(({ body }) => [body.type, body['code']])).toEqual([
      ['error', 11],
      ['init_ok', undefined],
      ['error', 12],
    ]);
  });
});

describe('clients', () => {
  test('replies to requests, omitting fields that Maelstrom does not allow', async () => {
    const fixture = await startSession(store);
    await fixture.receive('c1', { type: 'read', key: 0, msg_id: 1 });
    await fixture.receive('c1', { type: 'write', key: 0, value: [1], msg_id: 2 });
    await fixture.receive('c2', { type: 'read', key: 0, msg_id: 1 });
    await fixture.receive('c2', { type: 'cas', key: 0, from: 2, to: 3, msg_id: 2 });
    expect(fixture.sentTo('c1')).toEqual([
      { type: 'error', code: 20, text: 'no such key', in_reply_to: 1 },
      { type: 'write_ok', in_reply_to: 2 },
    ]);
    expect(fixture.sentTo('c2')).toEqual([
      { type: 'read_ok', value: [1], in_reply_to: 1 },
      { type: 'error', code: 22, in_reply_to: 2 },
    ]);
    expect(fixture.logged).toEqual([]);
  });

  test('passes the client id and sequence number to the program', async () => {
    const seen: unknown[] = [];
    const fixture = await startSession(
      program((_state, event) => {
        if (event.kind === 'message') seen.push(event);
        return undefined;
      }),
    );
    await fixture.receive('c7', { type: 'write', key: 'k', value: 1, msg_id: 12 });
    expect(seen).toEqual([
      { kind: 'message', from: 'c7', message: { type: 'write', key: '"k"', value: 1, clientId: 'c7', seq: 12 } },
    ]);
  });

  test.each([
    ['an unknown type', { type: 'append', msg_id: 4 }, 10],
    ['a missing field', { type: 'write', key: 1, msg_id: 4 }, 12],
    ['no type', { key: 1, msg_id: 4 }, 12],
  ])('rejects a request with %s', async (_name, body, code) => {
    const fixture = await startSession(store);
    await fixture.receive('c1', body);
    expect(fixture.sentTo('c1')).toMatchObject([{ type: 'error', code, in_reply_to: 4 }]);
  });

  test.each([
    ['an answer without a type', { ok: true }],
    ['a value that JSON does not have', { type: 'read_ok', value: new Set() }],
    ['the answer to something else', { type: 'write_ok' }],
  ])('logs %s and sends the client an indefinite error', async (_name, reply) => {
    const fixture = await startSession(program((_state, event) => (event.kind === 'message' ? reply : undefined)));
    await fixture.receive('c1', { type: 'read', key: 0, msg_id: 4 });
    expect(fixture.sentTo('c1')).toMatchObject([{ type: 'error', code: 13, in_reply_to: 4 }]);
    expect(fixture.logged).toHaveLength(1);
  });

  test('logs and skips unexpected lines', async () => {
    const fixture = await startSession(store);
    await fixture.receiveLine('hello \u001b[31m');
    await fixture.receive('c1', { type: 'read', key: 0, msg_id: 1 }, 'n9');
    await fixture.receive('c1', { type: 'read', key: 0 });
    await fixture.receive('c1', { type: 'read_ok', in_reply_to: 3 });
    await fixture.receive('c1', { type: 'read', key: 0, msg_id: 2 });
    expect(fixture.logged).toHaveLength(4);
    expect(fixture.logged[0]).toBe('Ignored an invalid line, because it is not JSON: hello \\u{1b}[31m');
    expect(fixture.sentTo('c1')).toHaveLength(1);
  });

  test('limits the warnings about unexpected lines', async () => {
    const fixture = await startSession(store);
    for (let line = 0; line < 200; line++) fixture.session.receive('?');
    await fixture.receiveLine('?');
    expect(fixture.logged).toHaveLength(51);
  });
});

describe('other nodes', () => {
  const ids = ['n2', 'n1', 'n3'];
  const plain = new Map<unknown, unknown>([['a', new Set([undefined])]]);

  test('assigns a request an id and delivers its reply once, with the request', async () => {
    const received: unknown[] = [];
    const fixture = await startSession(
      program((_state, event, ctx) => {
        if (event.kind === 'start') ctx.send('n3', { type: 'Ask', plain } as Message);
        if (event.kind === 'reply') received.push(event);
        return undefined;
      }),
      { ids },
    );
    const [request] = fixture.sentTo('n3');
    expect(request).toEqual({
      type: 'Ask',
      msg_id: 1,
      message: { type: 'Ask', plain: { $: 'm', v: [['a', { $: 's', v: [{ $: 'u' }] }]] } },
    });
    const reply = { type: 'Ask reply', in_reply_to: 1, reply: { $: 'm', v: [[1, 2]] } };
    await fixture.receive('n2', reply);
    await fixture.receive('n3', { ...reply, in_reply_to: 2 });
    await fixture.receive('n3', reply);
    await fixture.receive('n3', reply);
    expect(encode(received)).toEqual(
      encode([{ kind: 'reply', from: 'n3', request: { type: 'Ask', plain }, reply: new Map([[1, 2]]) }]),
    );
  });

  test("replies to a peer with the handler's return value", async () => {
    const fixture = await startSession(
      program((_state, event) => (event.kind === 'message' ? { got: event.message } : undefined)),
      { ids },
    );
    await fixture.receive('n2', { type: 'Ask', msg_id: 9, message: { type: 'Ask', n: { $: 'n', v: 'NaN' } } });
    expect(fixture.sentTo('n2')).toEqual([
      { type: 'Ask reply', in_reply_to: 9, reply: { got: { type: 'Ask', n: { $: 'n', v: 'NaN' } } } },
    ]);
  });

  test('an RPC resolves or times out, and a late reply is ignored', async () => {
    const results: unknown[] = [];
    const fixture = await startSession(
      program(async (_state, event, ctx) => {
        if (event.kind !== 'start') return void results.push(event.kind);
        results.push(await ctx.rpc('n2', { type: 'Ask' }, 100));
        results.push(await ctx.rpc('n2', { type: 'Ask' }, 100).catch((error: unknown) => (error as Error).message));
      }),
      { ids },
    );
    await fixture.receive('n2', { type: 'Ask reply', in_reply_to: 1, reply: 'yes' });
    await fixture.advanceTime(99);
    expect(results).toEqual(['yes']);
    await fixture.advanceTime(1);
    await fixture.receive('n2', { type: 'Ask reply', in_reply_to: 2, reply: 'late' });
    expect(results).toEqual(['yes', 'n2 did not reply to Ask within 100 ms']);
  });

  test('rejects malformed peer messages', async () => {
    const fixture = await startSession(store, { ids });
    await fixture.receive('n2', { type: 'Ask', msg_id: 9 });
    await fixture.receive('n2', { type: 'Ask', msg_id: 10, message: { $: '?' } });
    await fixture.receive('n2', { type: 'Ask', message: { type: 'Ask' } });
    await fixture.receive('n2', { type: 'error', code: 12, in_reply_to: 1 });
    await fixture.receive('n2', { type: 'ok', in_reply_to: 1 });
    expect(fixture.sentTo('n2')).toMatchObject([9, 10].map((id) => ({ type: 'error', code: 12, in_reply_to: id })));
    expect(fixture.logged).toHaveLength(3);
  });

  test('uses a separate range of message ids for each incarnation', async () => {
    const fixture = await startSession(
      program((_state, event, ctx) => (event.kind === 'start' ? ctx.send('n2', { type: 'Ask' }) : undefined)),
      { ids, incarnation: 3 },
    );
    expect(fixture.sentTo('n2')).toMatchObject([{ msg_id: 3 * 2 ** 32 + 1 }]);
  });
});

describe('the disk', () => {
  const writing = program(
    (state, event, ctx) => {
      if (event.kind !== 'message') return undefined;
      state['count'] = (state['count'] as number) + 1;
      ctx.send('n2', { type: 'Before' });
      void ctx.persist();
      ctx.send('n2', { type: 'After' });
      return { type: 'write_ok' };
    },
    ['count'],
  );
  const write = { type: 'write', key: 0, value: 1 };

  test('a write blocks later effects, including those of later steps', async () => {
    const fixture = await startSession(writing, { slowDisk: true, ids: ['n1', 'n2'] });
    await fixture.receive('c1', { ...write, msg_id: 1 });
    await fixture.receive('c2', { ...write, msg_id: 1 });
    const sentTypes = (): readonly string[] => fixture.sent.slice(1).map(({ body }) => body.type);
    expect(sentTypes()).toEqual(['Before']);
    await fixture.finishWrite();
    expect(sentTypes()).toEqual(['Before', 'After', 'write_ok', 'Before']);
    await fixture.finishWrite();
    expect(sentTypes()).toEqual(['Before', 'After', 'write_ok', 'Before', 'After', 'write_ok']);
    expect(fixture.writes).toEqual([{ count: 1 }, { count: 2 }]);
  });

  test('a new incarnation starts from the durable fields', async () => {
    const seen: unknown[] = [];
    await startSession(
      program((state, _event, ctx) => void seen.push({ ...state }, { ...ctx.disk }), ['count']),
      { contents: { count: 4 }, incarnation: 1 },
    );
    expect(seen).toEqual([{ count: 4 }, { count: 4 }]);
  });

  test('a failed write stops the node without sending the reply', async () => {
    const fixture = await startSession(writing, {
      writeError: new DiskProblem('The disk is full.'),
      ids: ['n1', 'n2'],
    });
    await fixture.receive('c1', { ...write, msg_id: 1 });
    expect(await fixture.session.ended).toEqual({ kind: 'disk', message: 'The disk is full.' });
    expect(fixture.sentTo('c1')).toEqual([]);
  });
});

describe('time', () => {
  test('timers fire on time and can be reset or cancelled, and work takes no time', async () => {
    const fired: unknown[] = [];
    const fixture = await startSession(
      program(async (_state, event, ctx) => {
        if (event.kind === 'timer') return void fired.push([event.name, ctx.now()]);
        if (event.kind !== 'start') return undefined;
        ctx.setTimer('a', 10);
        ctx.setTimer('b', 10);
        ctx.setTimer('c', 10);
        ctx.setTimer('b', 30);
        ctx.cancelTimer('c');
        await ctx.work();
        await ctx.after(0);
        fired.push('worked');
        await ctx.after(20);
        fired.push('slept');
      }),
    );
    expect(fired).toEqual(['worked']);
    await fixture.advanceTime(10);
    await fixture.advanceTime(10);
    await fixture.advanceTime(10);
    expect(fired).toEqual(['worked', ['a', 10], 'slept', ['b', 30]]);
  });
});

describe('termination', () => {
  test('reports an error in the code on one line and sends nothing more', async () => {
    const fixture = await startSession(
      program((_state, event) => {
        if (event.kind === 'message') throw new Error('no\nway');
        return undefined;
      }),
    );
    await fixture.receive('c1', { type: 'read', key: 0, msg_id: 1 });
    expect(await fixture.session.ended).toEqual({
      kind: 'fault',
      message: 'n1 stopped while handling read from c1: The code threw Error: no way.',
    });
    await fixture.receive('c1', { type: 'read', key: 0, msg_id: 2 });
    expect(fixture.sentTo('c1')).toEqual([]);
  });

  test('does not acknowledge init if creating the state throws', async () => {
    const failingProgram = {
      fresh: () => {
        throw new Error('no state');
      },
      durable: [],
      step: () => undefined,
    } as unknown as NodeProgram<never>;
    const fixture = await startSession(failingProgram);
    expect(await fixture.session.ended).toEqual({
      kind: 'fault',
      message: 'n1 stopped while handling startup: The code threw Error: no state.',
    });
    expect(fixture.sent).toEqual([]);
  });

  test('ends when the input closes', async () => {
    expect(await (await startSession(store)).end()).toEqual({ kind: 'closed' });
  });
});

test('saves changes made in place as of each persist, and reads no volatile data', async () => {
  let reads = 0;
  const fixture = await startSession({
    fresh: () => ({
      saved: { values: new Map() },
      fixed: [1],
      machine: {
        get size() {
          return ++reads;
        },
      },
    }),
    durable: ['saved', 'fixed'],
    digest: () => String(++reads),
    step: ({ saved }, event, ctx) => {
      if (event.kind !== 'start') return;
      reads = 0;
      for (const value of [1, 2]) {
        saved.values.set('x', value);
        void ctx.persist();
      }
      saved.values.set('x', 3);
    },
  } satisfies NodeProgram<{
    saved: { values: Map<string, number> };
    fixed: number[];
  }> as unknown as NodeProgram<never>);
  expect(fixture.writes.map(({ saved }) => encode(saved))).toEqual(
    [1, 2].map((x) => encode({ values: new Map([['x', x]]) })),
  );
  expect(fixture.writes[1]?.['fixed']).toBe(fixture.writes[0]?.['fixed']);
  expect(reads).toBe(0);
});
