import { describe, expect, test } from 'vitest';
import type { OpenNode } from './hosted-node.ts';
import { openLive } from './live-node.ts';
import { smallCluster, type Step } from '../../testing/harness/small-cluster.ts';

/** On a client request: sends two messages, persists, sends a third, and replies. */
const busy: Step = (state, event, ctx) => {
  if (event.kind !== 'client') return;
  state['kept'] = state['lost'] = event.message;
  ctx.send('S2', { type: 'One' });
  ctx.send('S2', { type: 'Two' });
  void ctx.persist();
  ctx.send('S2', { type: 'Three' });
  ctx.reply('done');
};

describe('a crash between effects', () => {
  test.each([
    [0, [], 5],
    [1, ['0 send One'], 4],
    [2, ['0 send One', '0 send Two'], 3],
    [3, ['0 send One', '0 send Two', '0 persist'], 2],
    [4, ['0 send One', '0 send Two', '0 persist', '10 send Three'], 1],
  ])('after %i effects drops exactly the remaining ones', async (afterEffects, emitted, unsent) => {
    const { cluster, emittedEffects, events } = smallCluster(busy);
    cluster.strike({ do: 'crash', node: 'S1', afterEffects });
    cluster.fleet.ask('S1', 7);
    await cluster.run(100);
    expect(emittedEffects('S1')).toEqual(emitted);
    expect(events.filter((event) => event.kind === 'crash')).toMatchObject([{ node: 'S1', unsent }]);
    expect(cluster.fleet.node('S1').isUp).toBe(false);
  });

  test('happens only when the server tries to emit one effect more than allowed', async () => {
    const { cluster } = smallCluster(busy);
    cluster.strike({ do: 'crash', node: 'S1', afterEffects: 5 });
    cluster.fleet.ask('S1', 7);
    await cluster.run(100);
    expect(cluster.fleet.node('S1').isUp).toBe(true);
    cluster.fleet.ask('S1', 8);
    await cluster.run(200);
    expect(cluster.fleet.node('S1').isUp).toBe(false);
  });

  test('is cancelled by a restart if it has not happened yet', async () => {
    const { cluster, emittedEffects } = smallCluster(busy);
    cluster.strike({ do: 'crash', node: 'S1', afterEffects: 1 });
    cluster.strike({ do: 'restart', node: 'S1' });
    cluster.fleet.ask('S1', 7);
    await cluster.run(100);
    expect(cluster.fleet.node('S1').isUp).toBe(true);
    expect(emittedEffects('S1')).toHaveLength(5);
  });
});

describe('a crash during a write', () => {
  const crashedAt = async (atMs: number): Promise<unknown> => {
    const { cluster } = smallCluster(busy);
    cluster.fleet.ask('S1', 7);
    await cluster.run(atMs);
    cluster.strike({ do: 'crash', node: 'S1' });
    await cluster.run(100);
    return cluster.fleet.node('S1').disk.contents;
  };

  test('loses the write and preserves the previous disk contents', async () => {
    expect(await crashedAt(9)).toEqual({ kept: 0 });
  });

  test('preserves the write if it has just completed', async () => {
    expect(await crashedAt(10)).toEqual({ kept: 7 });
  });
});

describe('a restart', () => {
  test('restores durable fields and resets volatile ones', async () => {
    const { cluster, state, events } = smallCluster(busy);
    cluster.fleet.ask('S1', 7);
    await cluster.run(50);
    expect(state('S1')).toEqual({ kept: 7, lost: 7 });
    cluster.strike({ do: 'crash', node: 'S1' });
    cluster.strike({ do: 'restart', node: 'S1' });
    await cluster.run(51);
    expect(state('S1')).toEqual({ kept: 7, lost: 0 });
    expect(events.find((event) => event.kind === 'restart')).toMatchObject({ node: 'S1', state: { kept: 7, lost: 0 } });
  });

  test('delivers a start event to the new incarnation', async () => {
    const log: string[] = [];
    const open: OpenNode = (init) => {
      const step = (_state: object, event: { kind: string }): void =>
        void log.push(`${init.node} life ${init.life} ${event.kind}`);
      return openLive({ fresh: () => ({}), durable: [], step }, init, []);
    };
    const { cluster } = smallCluster(busy, { open, servers: ['S1'] });
    await cluster.run(10);
    cluster.strike({ do: 'crash', node: 'S1' });
    cluster.strike({ do: 'restart', node: 'S1' });
    await cluster.run(20);
    expect(log).toEqual(['S1 life 0 start', 'S1 life 1 start']);
  });

  test('of a server that is up does nothing', async () => {
    const { cluster, events } = smallCluster(busy);
    cluster.strike({ do: 'restart', node: 'S1' });
    await cluster.run(10);
    expect(events.some((event) => event.kind === 'restart')).toBe(false);
  });
});

describe('a crashed incarnation', () => {
  const restart = async ({ cluster }: ReturnType<typeof smallCluster>, atMs: number): Promise<void> => {
    await cluster.run(atMs);
    cluster.strike({ do: 'crash', node: 'S1' });
    cluster.strike({ do: 'restart', node: 'S1' });
    await cluster.run(200);
  };

  test('receives no more replies', async () => {
    const replies: unknown[] = [];
    const fixture = smallCluster((_state, event, ctx) => {
      if (event.kind === 'client') ctx.send('S2', { type: 'Ask' });
      if (event.kind === 'reply') replies.push(event.reply);
      return event.kind === 'message' ? 'ok' : undefined;
    });
    fixture.cluster.fleet.ask('S1', 'go');
    await restart(fixture, 7);
    expect(replies).toEqual([]);
    expect(fixture.emittedEffects('S2')).toEqual(['5 reply ok']);
  });

  test('loses its timers, without affecting a new timer of the same name', async () => {
    const fired: number[] = [];
    const fixture = smallCluster((_state, event, ctx) => {
      if (event.kind === 'client') ctx.setTimer('t', 30);
      if (event.kind === 'start' && ctx.id === 'S1' && ctx.now() > 0) ctx.setTimer('t', 50);
      if (event.kind === 'timer') fired.push(ctx.now());
    });
    fixture.cluster.fleet.ask('S1', 'go');
    await restart(fixture, 10);
    expect(fired).toEqual([60]);
  });

  test('cannot have its requests answered by the next incarnation', async () => {
    let request: number | undefined;
    const fixture = smallCluster((_state, event, ctx) => {
      if (event.kind === 'client') request = ctx.request;
      if (event.kind === 'start' && request !== undefined) ctx.reply('from the next life', request);
    });
    await fixture.cluster.run(1);
    fixture.cluster.fleet.ask('S1', 'go');
    await restart(fixture, 10);
    expect(fixture.emittedEffects('S1')).toEqual([]);
  });

  test('loses its pending writes', async () => {
    const fixture = smallCluster((state, event, ctx) => {
      if (event.kind !== 'client') return;
      state['kept'] = event.message;
      void ctx.persist();
    });
    fixture.cluster.fleet.ask('S1', 1);
    await restart(fixture, 5);
    expect(fixture.cluster.fleet.node('S1').disk.contents).toEqual({ kept: 0 });
    expect(fixture.events.some((event) => event.kind === 'written')).toBe(false);
  });
});

describe('a server that is down', () => {
  test('never receives the messages that arrived meanwhile', async () => {
    const received: string[] = [];
    const { cluster } = smallCluster((_state, event, ctx) => {
      if (ctx.id === 'S2') received.push(event.kind);
      else if (event.kind === 'client') ctx.send('S2', { type: 'Ask' });
    });
    await cluster.run(1);
    cluster.strike({ do: 'crash', node: 'S2' });
    cluster.fleet.ask('S1', 'go');
    await cluster.run(50);
    cluster.strike({ do: 'restart', node: 'S2' });
    await cluster.run(100);
    expect(received).toEqual(['start', 'start']);
  });
});

describe('a paused server', () => {
  const listening: Step = (state, event, ctx) => {
    if (event.kind === 'client') ctx.send('S2', { type: String(event.message) });
    if (event.kind === 'start' && ctx.id === 'S2') ctx.setTimer('t', 20);
    if (ctx.id === 'S2')
      state['lost'] = [
        ...((state['lost'] || []) as string[]),
        `${ctx.now()} ${event.kind === 'message' ? event.message.type : event.kind}`,
      ];
  };

  test('handles nothing until resumed, then handles its backlog in order', async () => {
    const { cluster, state } = smallCluster(listening);
    await cluster.run(1);
    cluster.strike({ do: 'pause', node: 'S2' });
    cluster.fleet.ask('S1', 'One');
    await cluster.run(30);
    cluster.fleet.ask('S1', 'Two');
    await cluster.run(50);
    expect(state('S2')['lost']).toEqual(['0 start']);
    cluster.strike({ do: 'resume', node: 'S2' });
    await cluster.run(60);
    expect(state('S2')['lost']).toEqual(['0 start', '50 One', '50 timer', '50 Two']);
  });

  test('loses its backlog in a crash and restarts unpaused', async () => {
    const { cluster, state } = smallCluster(listening);
    await cluster.run(1);
    cluster.strike({ do: 'pause', node: 'S2' });
    cluster.fleet.ask('S1', 'One');
    await cluster.run(30);
    cluster.strike({ do: 'crash', node: 'S2' });
    cluster.strike({ do: 'resume', node: 'S2' });
    cluster.strike({ do: 'restart', node: 'S2' });
    await cluster.run(100);
    expect(state('S2')['lost']).toEqual(['30 start', '50 timer']);
  });

  test('does not resume code that awaits a write', async () => {
    const step: Step = async (state, event, ctx) => {
      if (event.kind !== 'client') return undefined;
      await ctx.persist();
      state['lost'] = ctx.now();
      return 'done';
    };
    const { cluster, state, emittedEffects } = smallCluster(step);
    cluster.fleet.ask('S1', 'go');
    await cluster.run(2);
    cluster.strike({ do: 'pause', node: 'S1' });
    // Draining S2's promises must not run S1's.
    await cluster.run(15);
    cluster.fleet.ask('S2', 'go');
    await cluster.run(40);
    expect(emittedEffects('S1')).toEqual(['0 persist']);
    cluster.strike({ do: 'resume', node: 'S1' });
    await cluster.run(60);
    expect(emittedEffects('S1')).toEqual(['0 persist', '40 answer done']);
    expect(state('S1')['lost']).toBe(40);
  });
});
