import { describe, expect, test } from 'vitest';
import { calmNetwork } from '../network/network.ts';
import { RpcTimeout, type Context } from '../node/node.ts';
import {
  nodeOf,
  openWith,
  smallCluster,
  type TestNodeState,
  type SmallCluster,
  type Step,
} from '../../testing/harness/small-cluster.ts';

// Messages take 5 ms and writes take 10 ms, so all times below are exact.

type RequestHandler = (ctx: Context, state: TestNodeState, message: unknown) => unknown;

/**
 * Builds a step function that passes client requests to `act` and replies to each message with its type in lower case.
 */
function onClientRequest(act: RequestHandler): Step {
  return (state, event, ctx) => {
    if (event.kind === 'client') return act(ctx, state, event.message);
    if (event.kind === 'message') return event.message.type.toLowerCase();
    if (event.kind === 'reply') state['strayReplies'] = Number(state['strayReplies'] ?? 0) + 1;
    return undefined;
  };
}

async function runWithRequest(fixture: SmallCluster, untilMs = 300): Promise<SmallCluster> {
  await fixture.cluster.run(0);
  fixture.cluster.fleet.ask('S1', 'go');
  await fixture.cluster.fleet.settle();
  await fixture.cluster.run(untilMs);
  return fixture;
}

describe('async work started in afterStep', () => {
  test('is part of the step even if it is not awaited', async () => {
    const sendLater = async (ctx: Context): Promise<void> => {
      await Promise.resolve();
      ctx.send('S2', { type: 'Late' });
    };
    const afterStep = (state: object, _before: object, ctx: Context): void => {
      if ((state as TestNodeState)['lost'] === 1) void sendLater(ctx);
    };
    const program = {
      ...nodeOf(
        onClientRequest((_ctx, state) => {
          state['lost'] = 1;
        }),
      ),
      afterStep,
    };
    const { emittedEffects } = await runWithRequest(
      smallCluster(() => undefined, { open: openWith(program) }),
      3,
    );
    expect(emittedEffects('S1')).toEqual(['0 send Late']);
  });
});

describe('ctx.runExclusive()', () => {
  test('propagates an error to the caller and still runs the next task', async () => {
    const act = async (ctx: Context): Promise<string> => {
      const first = ctx.runExclusive(() => Promise.reject(new Error('refused')));
      const second = ctx.runExclusive(() => 'its turn');
      return `${await first.catch((error: unknown) => (error as Error).message)}, ${await second}`;
    };
    const { cluster, emittedEffects } = await runWithRequest(smallCluster(onClientRequest(act)));
    expect(cluster.fleet.error).toBeNull();
    expect(emittedEffects('S1')).toEqual(['0 answer refused, its turn']);
  });
});

describe('await ctx.rpc()', () => {
  test('resolves with the reply, and the handler responds when it finishes', async () => {
    const { emittedEffects } = await runWithRequest(
      smallCluster(onClientRequest(async (ctx) => `got ${String(await ctx.rpc('S2', { type: 'Ask' }))}`)),
    );
    expect(emittedEffects('S1')).toEqual(['0 send Ask', '10 answer got ask']);
  });

  test('lets other events be handled meanwhile', async () => {
    const step = onClientRequest(async (ctx, _state, message) =>
      message === 'go' ? ctx.rpc('S2', { type: 'Ask' }) : message,
    );
    const fixture = smallCluster(step);
    await runWithRequest(fixture, 3);
    fixture.cluster.fleet.ask('S1', 'quick');
    await fixture.cluster.run(100);
    expect(fixture.emittedEffects('S1')).toEqual(['0 send Ask', '3 answer quick', '10 answer ask']);
  });

  test('resolves concurrent calls with their own replies', async () => {
    const { emittedEffects } = await runWithRequest(
      smallCluster(
        onClientRequest(async (ctx) =>
          (await Promise.all([ctx.rpc('S2', { type: 'One' }), ctx.rpc('S2', { type: 'Two' })])).join(' '),
        ),
      ),
    );
    expect(emittedEffects('S1').at(-1)).toBe('10 answer one two');
  });

  test('runs a long promise chain after a reply without advancing time', async () => {
    const { emittedEffects } = await runWithRequest(
      smallCluster(
        onClientRequest(async (ctx) => {
          await ctx.rpc('S2', { type: 'Ask' });
          for (let i = 0; i < 500; i++) await Promise.resolve();
          return 'through';
        }),
      ),
    );
    expect(emittedEffects('S1').at(-1)).toBe('10 answer through');
  });

  test('runs unawaited async branches to completion', async () => {
    const branch = async (ctx: Context, state: TestNodeState): Promise<void> => {
      state['kept'] = await ctx.rpc('S2', { type: 'Ask' });
      await ctx.persist();
      ctx.send('S2', { type: 'Stored' });
    };
    const { emittedEffects } = await runWithRequest(
      smallCluster(onClientRequest((ctx, state) => void branch(ctx, state))),
    );
    expect(emittedEffects('S1')).toEqual(['0 send Ask', '10 persist', '20 send Stored']);
  });

  test('rejects with RpcTimeout when no reply comes in time', async () => {
    const step = onClientRequest(async (ctx) => {
      try {
        return await ctx.rpc('S2', { type: 'Ask' }, 50);
      } catch (error) {
        return `${String(error instanceof RpcTimeout)} at ${ctx.now()}: ${(error as Error).message}`;
      }
    });
    const { emittedEffects, cluster } = await runWithRequest(
      smallCluster(step, { network: { ...calmNetwork, loss: 1 } }),
    );
    expect(emittedEffects('S1').at(-1)).toBe('50 answer true at 50: S2 did not reply to Ask within 50 ms');
    expect(cluster.fleet.error).toBeNull();
  });

  test('does not treat an RpcTimeout that escapes a handler as an error', async () => {
    const { cluster, emittedEffects } = await runWithRequest(
      smallCluster(
        onClientRequest((ctx) => ctx.rpc('S2', { type: 'Ask' }, 50)),
        { network: { ...calmNetwork, loss: 1 } },
      ),
    );
    expect(cluster.fleet.error).toBeNull();
    expect(emittedEffects('S1')).toEqual(['0 send Ask']);
  });

  test.each([
    ['a second copy of its reply', { duplication: 1, lateMsMax: 20 }, 100],
    ['a reply after its timeout', { delayMsMin: 30, delayMsMax: 30 }, 50],
  ])('ignores %s', async (_name, network, timeoutMs) => {
    const step = onClientRequest((ctx) => ctx.rpc('S2', { type: 'Ask' }, timeoutMs));
    const { state } = await runWithRequest(smallCluster(step, { network: { ...calmNetwork, ...network } }));
    expect(state('S1')).not.toHaveProperty('strayReplies');
  });
});

describe('await ctx.persist()', () => {
  test('resolves once the write is visible on disk', async () => {
    const step = onClientRequest(async (ctx, state) => {
      state['kept'] = 1;
      await ctx.persist();
      return `${ctx.now()} disk ${String(ctx.disk['kept'])}`;
    });
    const { emittedEffects } = await runWithRequest(smallCluster(step));
    expect(emittedEffects('S1')).toEqual(['0 persist', '10 answer 10 disk 1']);
  });

  test('does not write state changes made while waiting', async () => {
    const step = onClientRequest(async (ctx, state, message) => {
      state['kept'] = message;
      if (message === 'go') await ctx.persist();
    });
    const fixture = smallCluster(step);
    await runWithRequest(fixture, 4);
    fixture.cluster.fleet.ask('S1', 'later');
    await fixture.cluster.run(100);
    expect(fixture.cluster.fleet.node('S1').disk.contents).toEqual({ kept: 'go' });
    expect(fixture.state('S1')).toMatchObject({ kept: 'later' });
  });
});

describe('errors in async code', () => {
  test('a handler that never settles does not block other events', async () => {
    const step = onClientRequest((_ctx, _state, message) => (message === 'go' ? new Promise(() => undefined) : 'ok'));
    const fixture = await runWithRequest(smallCluster(step), 10);
    fixture.cluster.fleet.ask('S1', 'other');
    await fixture.cluster.run(100);
    expect(fixture.emittedEffects('S1')).toEqual(['10 answer ok']);
    expect(fixture.cluster.time).toBe(100);
  });

  test('an exception after an await is a node error', async () => {
    const { cluster } = await runWithRequest(
      smallCluster(
        onClientRequest(async (ctx) => {
          await ctx.rpc('S2', { type: 'Ask' });
          throw new Error('oops');
        }),
      ),
    );
    expect(cluster.fleet.error).toMatchObject({
      node: 'S1',
      event: { kind: 'reply' },
      fault: { summary: 'The code threw Error: oops' },
    });
  });

  test('a reply that is not plain data is a node error', async () => {
    const { cluster } = await runWithRequest(smallCluster(onClientRequest(() => Promise.resolve(() => 1))));
    expect(cluster.fleet.error?.node).toBe('S1');
    expect(cluster.fleet.error?.fault.finding).toBe('G-NOT-PLAIN');
    expect(cluster.fleet.error?.fault.summary).toContain('The returned value holds a function');
  });

  test('a thrown value that throws on inspection is a node error', async () => {
    const trap = (): never => {
      throw new Error('trap');
    };
    const thrown: unknown = new Proxy({}, { getPrototypeOf: trap, get: trap, has: trap });
    const { cluster } = await runWithRequest(
      smallCluster(
        onClientRequest(async () => {
          await Promise.resolve();
          throw thrown;
        }),
      ),
    );
    expect(cluster.fleet.error?.node).toBe('S1');
  });

  test.each([
    ['undefined', undefined],
    ['null', null],
    ['a string', 'Ask'],
    ['an object without a type', {}],
  ])('sending %s instead of a message is a node error', async (_name, message) => {
    const { cluster } = await runWithRequest(
      smallCluster(
        onClientRequest((ctx) => {
          ctx.send('S2', message as never);
        }),
      ),
    );
    expect(cluster.fleet.error?.fault.summary).toContain('A message must be an object');
  });

  test('sending to a node that is not a peer is a node error', async () => {
    const { cluster } = await runWithRequest(
      smallCluster(
        onClientRequest((ctx) => {
          ctx.send('S1', { type: 'Ask' });
        }),
      ),
    );
    expect(cluster.fleet.error?.fault.summary).toContain('S1 has no peer named S1; its peers are S2');
  });
});

describe('code of a crashed incarnation', () => {
  /** Starts a handler in S1's first incarnation, and lets it run `act` only after the restart. */
  async function resumeAfterRestart(act: (ctx: Context, state: TestNodeState) => unknown): Promise<SmallCluster> {
    let resume = (): void => undefined;
    const gate = new Promise<void>((resolve) => {
      resume = resolve;
    });
    const fixture = smallCluster(
      onClientRequest(async (ctx, state, message) => {
        if (message !== 'go') return 'ok';
        await gate;
        return act(ctx, state);
      }),
    );
    await runWithRequest(fixture, 5);
    fixture.cluster.strike({ do: 'crash', node: 'S1' });
    fixture.cluster.strike({ do: 'restart', node: 'S1' });
    await fixture.cluster.run(6);
    resume();
    // Run an async step in the new incarnation, which would also drain the old one's promises.
    fixture.cluster.fleet.ask('S1', 'new life');
    await fixture.cluster.fleet.settle();
    await fixture.cluster.run(100);
    return fixture;
  }

  test.each<[string, (ctx: Context, state: TestNodeState) => unknown]>([
    [
      'send',
      (ctx) => {
        ctx.send('S2', { type: 'Ghost' });
      },
    ],
    ['rpc', (ctx) => void ctx.rpc('S2', { type: 'Ghost' }).catch(() => undefined)],
    [
      'reply',
      (ctx) => {
        ctx.reply('ghost');
      },
    ],
    ['return', () => 'ghost'],
    ['persist', (ctx) => void ctx.persist()],
    [
      'apply and decide',
      (ctx) => {
        ctx.apply(1, {}, {});
        ctx.decide(1);
      },
    ],
    [
      'throw',
      () => {
        throw new Error('ghost');
      },
    ],
    [
      'set a timer',
      (ctx) => {
        ctx.setTimer('ghost', 1);
      },
    ],
    [
      'change the state',
      (_ctx, state) => {
        state['kept'] = state['lost'] = 'ghost';
      },
    ],
  ])('cannot %s in the next incarnation', async (_name, act) => {
    const fixture = await resumeAfterRestart(act);
    expect(fixture.emittedEffects('S1')).toEqual(['6 answer ok']);
    expect(fixture.state('S1')).toEqual({ kept: 0, lost: 0 });
    expect(fixture.cluster.fleet.node('S1').disk.contents).toEqual({ kept: 0 });
    expect(fixture.cluster.fleet.error).toBeNull();
    expect(fixture.events.some((event) => event.kind === 'step' && event.event.kind === 'timer')).toBe(false);
  });

  test('cannot cancel a timer of the next incarnation', async () => {
    let fired = 0;
    let resume = (): void => undefined;
    const gate = new Promise<void>((resolve) => {
      resume = resolve;
    });
    const { cluster } = smallCluster(async (_state, event, ctx) => {
      if (event.kind === 'start' && ctx.id === 'S1' && ctx.now() > 0) ctx.setTimer('t', 20);
      if (event.kind === 'timer') fired++;
      if (event.kind !== 'client') return;
      await gate;
      ctx.cancelTimer('t');
    });
    await cluster.run(0);
    cluster.fleet.ask('S1', 'go');
    await cluster.run(5);
    cluster.strike({ do: 'crash', node: 'S1' });
    cluster.strike({ do: 'restart', node: 'S1' });
    await cluster.run(6);
    resume();
    await cluster.run(50);
    expect(fired).toBe(1);
  });
});
