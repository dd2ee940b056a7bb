import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { calmNetwork } from '../network/network.ts';
import { smallCluster, type Step } from '../../testing/harness/small-cluster.ts';
import { LiveNode } from './live-node.ts';

// Messages take 5 ms. Each server logs the messages it receives in its state.

/** Forwards each client request to the server's first peer. */
const forwarding: Step = (state, event, ctx) => {
  const received = event.kind === 'message' ? event.message.type : event.kind === 'reply' ? 'reply' : undefined;
  if (received !== undefined) state['lost'] = [...((state['lost'] || []) as string[]), `${ctx.now()} ${received}`];
  if (event.kind === 'client') ctx.send(ctx.peers[0] as string, { type: String(event.message) });
  return event.kind === 'message' ? 'ok' : undefined;
};

describe('a cut link', () => {
  test('blocks only one direction', async () => {
    const { cluster, state, events } = smallCluster(forwarding);
    await cluster.run(0);
    cluster.cut([['S1', 'S2']]);
    cluster.fleet.ask('S1', 'A');
    await cluster.fleet.settle();
    cluster.fleet.ask('S2', 'B');
    await cluster.run(100);
    // S1 receives B, but its reply uses the cut link.
    expect(state('S1')['lost']).toEqual(['5 B']);
    expect(state('S2')['lost']).toBe(0);
    expect(
      events.flatMap((event) =>
        event.kind === 'network' ? [`${event.at} ${event.what} ${event.from}>${event.to} ${event.message}`] : [],
      ),
    ).toEqual(['0 cut S1>S2 A', '5 cut S1>S2 B reply']);
  });

  test('drops messages in flight', async () => {
    const { cluster, state } = smallCluster(forwarding);
    await cluster.run(0);
    cluster.fleet.ask('S1', 'A');
    await cluster.run(2);
    cluster.cut([['S1', 'S2']]);
    await cluster.run(100);
    expect(state('S2')['lost']).toBe(0);
  });

  test('carries new messages after it is healed', async () => {
    const { cluster, state } = smallCluster(forwarding);
    await cluster.run(0);
    cluster.cut([['S1', 'S2']]);
    cluster.cut([]);
    cluster.fleet.ask('S1', 'A');
    await cluster.run(100);
    expect(state('S2')['lost']).toEqual(['5 A']);
  });

  test('is recorded along with the links that are still up', async () => {
    const { cluster, events } = smallCluster(forwarding);
    await cluster.run(0);
    cluster.cut([['S1', 'S2']]);
    expect(events.at(-1)).toEqual({ kind: 'links', at: 0, cut: [['S1', 'S2']], up: [['S2', 'S1']] });
  });
});

describe('a held link', () => {
  test.each([
    ['oldest-first' as const, ['50 A', '50 B']],
    ['newest-first' as const, ['50 B', '50 A']],
  ])('delivers all held messages at once when released %s', async (order, received) => {
    const { cluster, state } = smallCluster(forwarding);
    await cluster.run(0);
    cluster.hold('S1', 'S2');
    cluster.fleet.ask('S1', 'A');
    await cluster.run(20);
    cluster.fleet.ask('S1', 'B');
    await cluster.run(50);
    expect(state('S2')['lost']).toBe(0);
    cluster.release(order);
    await cluster.run(51);
    expect(state('S2')['lost']).toEqual(received);
  });
});

describe('a duplicated message', () => {
  test('is handled twice, and each copy is answered', async () => {
    const { cluster, state } = smallCluster(forwarding, {
      network: { ...calmNetwork, delayMsMin: 5, delayMsMax: 5, duplication: 1, lateMsMax: 0 },
    });
    await cluster.run(0);
    cluster.fleet.ask('S1', 'A');
    await cluster.run(100);
    expect(state('S2')['lost']).toEqual(['5 A', '5 A']);
    // Both replies are duplicated too.
    expect(state('S1')['lost']).toEqual(['10 reply', '10 reply', '10 reply', '10 reply']);
  });

  test('is never a client request', async () => {
    const withClient: Step = (state, event, ctx) =>
      ctx.id === 'C1' && event.kind === 'client' ? ctx.send('S1', { type: 'A' }) : forwarding(state, event, ctx);
    const { cluster, state } = smallCluster(withClient, {
      servers: ['S1', 'C1'],
      network: { ...calmNetwork, delayMsMin: 5, delayMsMax: 5, duplication: 1, lateMsMax: 0 },
    });
    await cluster.run(0);
    cluster.fleet.ask('C1', 'anything');
    await cluster.run(100);
    expect(state('S1')['lost']).toEqual(['5 A']);
    expect(state('C1')['lost']).toEqual(['10 reply', '10 reply']);
  });
});

describe('an injected message', () => {
  test('is delivered, and its reply is discarded', async () => {
    const { cluster, state, emittedEffects } = smallCluster(forwarding);
    await cluster.run(0);
    cluster.fleet.inject('S1', 'S2', { type: 'Old' });
    await cluster.run(100);
    expect(state('S2')['lost']).toEqual(['0 Old']);
    expect(emittedEffects('S2')).toEqual(['0 reply ok']);
    expect(state('S1')['lost']).toBe(0);
  });
});

describe('run limits', () => {
  const quick = { ...calmNetwork, delayMsMin: 1, delayMsMax: 1 };

  const storm: Step = (_state, event, ctx) => {
    if (event.kind !== 'start' && event.kind !== 'message') return;
    for (const peer of ctx.peers) {
      ctx.send(peer, { type: 'Storm' });
      ctx.send(peer, { type: 'Storm' });
    }
  };

  test('a message storm hits the queue limit', async () => {
    const { cluster } = smallCluster(storm, { network: quick, limits: { events: 100_000, queue: 2000 } });
    await cluster.run(10_000);
    expect(cluster.exceeded).toEqual({ kind: 'queue', limit: 2000 });
    expect(cluster.time).toBeLessThan(100);
  });

  test('a storm stops at the same event if steps are asynchronous, as in a browser or a sandbox', async () => {
    const options = { network: quick, limits: { events: 100_000, queue: 2000 } };
    const [direct, awaited] = [smallCluster(storm, options), smallCluster(storm, options)];
    await direct.cluster.run(10_000);
    const step = vi.spyOn(LiveNode.prototype, 'step').mockImplementation(function (this: LiveNode, input) {
      return this.stepAsync(input);
    });
    onTestFinished(() => step.mockRestore());
    await awaited.cluster.run(10_000);
    expect(awaited.trace.hash()).toBe(direct.trace.hash());
  });

  test('a zero-delay timer loop hits the event limit without advancing time', async () => {
    const spin: Step = (_state, event, ctx) => {
      if (event.kind !== 'message') ctx.setTimer('again', 0);
    };
    const { cluster } = smallCluster(spin, { limits: { events: 1000, queue: 2000 } });
    await cluster.run(10_000);
    expect(cluster.exceeded).toEqual({ kind: 'events', limit: 1000 });
    expect(cluster.time).toBe(0);
  });

  test('an endless exchange between two servers hits the event limit', async () => {
    const { cluster } = smallCluster(
      (_state, event, ctx) => {
        if (event.kind === 'message') ctx.send(event.from, { type: 'Pong' });
        if (event.kind === 'client') ctx.send('S2', { type: 'Ping' });
      },
      { limits: { events: 500, queue: 2000 } },
    );
    await cluster.run(0);
    cluster.fleet.ask('S1', 'go');
    await cluster.run(1e9);
    expect(cluster.exceeded).toEqual({ kind: 'events', limit: 500 });
    expect(cluster.hasStopped).toBe(true);
  });

  test('a normal run hits no limit', async () => {
    const { cluster } = smallCluster(forwarding);
    await cluster.run(0);
    cluster.fleet.ask('S1', 'A');
    await cluster.run(1e9);
    expect(cluster.exceeded).toBeNull();
    expect(cluster.time).toBe(1e9);
  });
});
