import { describe, expect, test } from 'vitest';
import type { Context, NodeEvent } from '../node/node.ts';
import { smallCluster, type TestNodeState, type Step } from '../../testing/harness/small-cluster.ts';

// Messages take 5 ms and writes take 10 ms, so all times below are exact.

/** Builds a step function that passes client requests to `act` and replies `ok` to every message. */
function onClientRequest(act: (ctx: Context, state: TestNodeState, message: unknown) => unknown): Step {
  return (state, event, ctx) => {
    if (event.kind === 'client') return act(ctx, state, event.message);
    return event.kind === 'message' ? 'ok' : undefined;
  };
}

test('client requests and injected messages are frozen', async () => {
  const seen: boolean[] = [];
  const { cluster } = smallCluster((_state, event) => {
    if (event.kind === 'client' || event.kind === 'message')
      seen.push(Object.isFrozen((event.message as { list?: unknown }).list));
  });
  const message = { type: 'Test', list: [1] };
  cluster.fleet.ask('S1', message);
  await cluster.fleet.settle();
  cluster.fleet.inject('S2', 'S1', message);
  await cluster.fleet.settle();
  await cluster.run(10);
  expect(seen).toEqual([true, true]);
  expect(Object.isFrozen(message)).toBe(false);
});

describe('effect ordering', () => {
  test('a reply made after persist() waits for the write', async () => {
    const { cluster, emittedEffects } = smallCluster(
      onClientRequest((ctx) => {
        void ctx.persist();
        return 'done';
      }),
    );
    cluster.fleet.ask('S1', 'go');
    await cluster.run(100);
    expect(emittedEffects('S1')).toEqual(['0 persist', '10 answer done']);
  });

  test('a reply made before persist() is sent immediately', async () => {
    const { cluster, emittedEffects } = smallCluster(
      onClientRequest((ctx) => {
        ctx.reply('done');
        void ctx.persist();
      }),
    );
    cluster.fleet.ask('S1', 'go');
    await cluster.run(100);
    expect(emittedEffects('S1')).toEqual(['0 answer done', '0 persist']);
  });

  test('messages before a write are sent immediately, and later effects wait', async () => {
    const step = onClientRequest((ctx) => {
      ctx.send('S2', { type: 'Early' });
      void ctx.persist();
      ctx.send('S2', { type: 'Late' });
      ctx.apply(1, { x: 1 }, 'r');
      ctx.decide('v');
    });
    const { cluster, emittedEffects } = smallCluster(step);
    cluster.fleet.ask('S1', 'go');
    await cluster.run(100);
    expect(emittedEffects('S1')).toEqual(['0 send Early', '0 persist', '10 send Late', '10 apply', '10 decide']);
  });

  test('writes run sequentially', async () => {
    const { cluster, emittedEffects } = smallCluster(
      onClientRequest((ctx) => {
        void ctx.persist();
        void ctx.persist();
        return 'done';
      }),
    );
    cluster.fleet.ask('S1', 'go');
    await cluster.run(100);
    expect(emittedEffects('S1')).toEqual(['0 persist', '10 persist', '20 answer done']);
  });

  test('an effect of a later event does not overtake an earlier persist', async () => {
    const step = onClientRequest((ctx, _state, message) => {
      if (message === 'write') void ctx.persist();
      return message;
    });
    const { cluster, emittedEffects } = smallCluster(step);
    cluster.fleet.ask('S1', 'write');
    await cluster.fleet.settle();
    await cluster.run(3);
    cluster.fleet.ask('S1', 'read');
    await cluster.run(100);
    expect(emittedEffects('S1')).toEqual(['0 persist', '10 answer write', '10 answer read']);
  });

  test('timers run while a write is in progress', async () => {
    const fired: number[] = [];
    const step: Step = (_state, event, ctx) => {
      if (event.kind === 'client') {
        void ctx.persist();
        ctx.setTimer('t', 4);
      }
      if (event.kind === 'timer') fired.push(ctx.now());
    };
    const { cluster } = smallCluster(step);
    cluster.fleet.ask('S1', 'go');
    await cluster.run(100);
    expect(fired).toEqual([4]);
  });
});

describe('persist()', () => {
  test('writes the values that the fields had at the time of the call', async () => {
    const step = onClientRequest((ctx, state) => {
      state['kept'] = 1;
      void ctx.persist();
      state['kept'] = 2;
    });
    const { cluster, events } = smallCluster(step);
    cluster.fleet.ask('S1', 'go');
    await cluster.run(100);
    expect(events.find((event) => event.kind === 'written')).toMatchObject({ at: 10, node: 'S1', disk: { kept: 1 } });
    expect(cluster.fleet.node('S1').disk.contents).toEqual({ kept: 1 });
  });

  test('writes durable fields only', async () => {
    const { cluster } = smallCluster(
      onClientRequest((ctx, state) => {
        state['kept'] = 1;
        state['lost'] = 1;
        void ctx.persist();
      }),
    );
    cluster.fleet.ask('S1', 'go');
    await cluster.run(100);
    expect(cluster.fleet.node('S1').disk.contents).toEqual({ kept: 1 });
  });

  test('notifies the node after emitting the effects that the write blocked', async () => {
    const order: string[] = [];
    const step: Step = (state, event, ctx) => {
      if (event.kind === 'client') {
        void ctx.persist();
        ctx.send('S2', { type: 'Late' });
      }
      if (event.kind === 'durable') order.push(`durable ${ctx.now()} disk ${String(ctx.disk['kept'])}`);
      return state && undefined;
    };
    const { cluster, events } = smallCluster(step);
    cluster.fleet.ask('S1', 'go');
    await cluster.run(100);
    expect(order).toEqual(['durable 10 disk 0']);
    const kinds = events.flatMap((event) =>
      event.kind === 'written' ||
      (event.kind === 'leave' && event.departure.kind === 'send') ||
      (event.kind === 'step' && event.event.kind === 'durable')
        ? [event.kind]
        : [],
    );
    expect(kinds).toEqual(['written', 'leave', 'step']);
  });

  test('runs a then() callback of a synchronous handler when the write completes', async () => {
    const { cluster, emittedEffects } = smallCluster(
      onClientRequest((ctx) => {
        const request = ctx.request;
        void ctx.persist().then(() => {
          ctx.reply('done', request);
        });
      }),
    );
    cluster.fleet.ask('S1', 'go');
    await cluster.run(100);
    expect(emittedEffects('S1')).toEqual(['0 persist', '10 answer done']);
  });
});

describe('messages between servers', () => {
  test('are frozen copies that neither sender nor receiver can change', async () => {
    const seen: unknown[] = [];
    let mutationError: unknown;
    const step: Step = (_state, event, ctx) => {
      if (event.kind === 'client') {
        const list = [1];
        ctx.send('S2', { type: 'List', list } as never);
        list.push(2);
      } else if (event.kind === 'message') {
        const { list } = event.message as unknown as { list: number[] };
        seen.push([...list]);
        try {
          list.push(3);
        } catch (error) {
          mutationError = error;
        }
      }
    };
    const { cluster } = smallCluster(step);
    cluster.fleet.ask('S1', 'go');
    await cluster.run(100);
    expect(seen).toEqual([[1]]);
    expect(mutationError).toBeInstanceOf(TypeError);
  });

  test('a reply arrives as an event that includes its request', async () => {
    const replies: NodeEvent[] = [];
    const step: Step = (_state, event, ctx) => {
      if (event.kind === 'client') ctx.send('S2', { type: 'Ask' });
      if (event.kind === 'reply') replies.push(event);
      return event.kind === 'message' ? { yes: true } : undefined;
    };
    const { cluster } = smallCluster(step);
    cluster.fleet.ask('S1', 'go');
    await cluster.run(100);
    expect(replies).toEqual([{ kind: 'reply', from: 'S2', request: { type: 'Ask' }, reply: { yes: true } }]);
  });

  test('a request is answered once even if the handler both replies and returns a value', async () => {
    const { cluster, emittedEffects } = smallCluster(
      onClientRequest((ctx) => {
        ctx.reply('first');
        return 'second';
      }),
    );
    cluster.fleet.ask('S1', 'go');
    await cluster.run(100);
    expect(emittedEffects('S1')).toEqual(['0 answer first']);
  });

  test('a request can be answered by id in a later event', async () => {
    const step: Step = (state, event, ctx) => {
      if (event.kind === 'client') {
        state['lost'] = ctx.request;
        ctx.setTimer('t', 20);
      }
      if (event.kind === 'timer') ctx.reply('late', state['lost'] as number);
    };
    const { cluster, emittedEffects } = smallCluster(step);
    cluster.fleet.ask('S1', 'go');
    await cluster.run(100);
    expect(emittedEffects('S1')).toEqual(['20 answer late']);
  });
});

describe('timers', () => {
  const fires = async (act: (ctx: Context) => void): Promise<string[]> => {
    const fired: string[] = [];
    const { cluster } = smallCluster((_state, event, ctx) => {
      if (event.kind === 'client') act(ctx);
      if (event.kind === 'timer') fired.push(`${ctx.now()} ${event.name}`);
    });
    cluster.fleet.ask('S1', 'go');
    await cluster.run(100);
    return fired;
  };

  test('fire once each, in time order', async () => {
    expect(
      await fires((ctx) => {
        ctx.setTimer('b', 20);
        ctx.setTimer('a', 10);
      }),
    ).toEqual(['10 a', '20 b']);
  });

  test('are rescheduled when set again', async () => {
    expect(
      await fires((ctx) => {
        ctx.setTimer('a', 10);
        ctx.setTimer('a', 30);
      }),
    ).toEqual(['30 a']);
  });

  test('do not fire once cancelled', async () => {
    expect(
      await fires((ctx) => {
        ctx.setTimer('a', 10);
        ctx.setTimer('b', 10);
        ctx.cancelTimer('a');
      }),
    ).toEqual(['10 b']);
  });

  test('truncate delays to non-negative whole milliseconds', async () => {
    expect(
      await fires((ctx) => {
        ctx.setTimer('a', 10.9);
        ctx.setTimer('b', -5);
      }),
    ).toEqual(['0 b', '10 a']);
  });

  test('reject a delay of NaN', async () => {
    const { cluster } = smallCluster((_state, event, ctx) => {
      if (event.kind === 'client') ctx.setTimer('a', NaN);
    });
    cluster.fleet.ask('S1', 'go');
    await cluster.run(100);
    expect(cluster.fleet.error?.fault.summary).toMatch(/setTimer.*NaN/);
  });
});

describe('a recorded step', () => {
  test('does not list a field that changed, was persisted and changed back', async () => {
    const step = onClientRequest((ctx, state) => {
      state['kept'] = ['other'];
      void ctx.persist();
      state['kept'] = ['own'];
    });
    const { cluster, events } = smallCluster((state, event, ctx) => {
      if (event.kind === 'start') state['kept'] = ['own'];
      return step(state, event, ctx);
    });
    await cluster.run(0);
    cluster.fleet.ask('S1', 'go');
    await cluster.run(100);
    const requestStep = events.find((event) => event.kind === 'step' && event.event.kind === 'client');
    expect(requestStep).toMatchObject({ changed: [] });
  });
});
