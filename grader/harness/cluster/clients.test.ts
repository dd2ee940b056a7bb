import { describe, expect, test } from 'vitest';
import { allReferenceParts, raftNode, referenceStore } from '../../testing/harness/reference-parts.ts';
import { nodeOf, openWith, smallCluster, type Step } from '../../testing/harness/small-cluster.ts';
import { raftCheckers } from '../../protocols/raft/checkers/index.ts';
import { explore } from '../explore/explore.ts';
import type { Model } from '../explore/model.ts';
import type { KvOutcome } from '../node/kv.ts';
import { generateRunConditions } from './run-conditions.ts';
import { raftView } from '../../protocols/raft/view.ts';
import type { ProtocolView, Scenario } from './scenario.ts';
import { runScenario, type Run } from './simulation.ts';

/** A client calls S1 and returns its reply. A server counts requests and replies with the count and the time. */
const counting: Step = (state, event, ctx) => {
  if (event.kind === 'client') return ctx.rpc('S1', { type: 'read' }, 1000);
  if (event.kind !== 'message') return undefined;
  state['kept'] = (state['kept'] as number) + 1;
  return `${state['kept'] as number} at ${ctx.now()}`;
};

const answersIn = ({ trace }: Pick<Run, 'trace'>, node: string): unknown[] =>
  trace.events.flatMap((event) =>
    event.kind === 'leave' && event.node === node && event.departure.kind === 'answer' ? [event.departure.reply] : [],
  );

describe('clients in a cluster', () => {
  test('have the servers as peers, but are not peers of the servers', async () => {
    const peers: Step = (_state, event, ctx) => (event.kind === 'client' ? ctx.peers : undefined);
    const fixture = smallCluster(peers, { clients: ['C1', 'C2'] });
    await fixture.cluster.run(0);
    for (const node of ['C1', 'S2']) {
      fixture.cluster.fleet.ask(node, 'who?');
      await fixture.cluster.fleet.settle();
    }
    expect(answersIn(fixture, 'C1')).toEqual([['S1', 'S2']]);
    expect(answersIn(fixture, 'S2')).toEqual([['S1']]);
  });

  test('run one operation at a time', async () => {
    const fixture = smallCluster(counting, { clients: ['C1'] });
    await fixture.cluster.run(0);
    for (const atMs of [0, 3, 20]) fixture.cluster.at(atMs, () => fixture.cluster.fleet.ask('C1', 'count'));
    await fixture.cluster.run(100);
    expect(answersIn(fixture, 'C1')).toEqual(['1 at 5', '2 at 25']);
  });

  test('reach servers during a partition, and their requests are not duplicated', async () => {
    const fixture = smallCluster(counting, {
      clients: ['C1'],
      network: { delayMsMin: 5, delayMsMax: 5, loss: 0, duplication: 1, late: 0, lateMsMax: 0 },
    });
    await fixture.cluster.run(0);
    fixture.cluster.cut([
      ['S1', 'S2'],
      ['S2', 'S1'],
    ]);
    fixture.cluster.fleet.ask('C1', 'count');
    await fixture.cluster.fleet.settle();
    await fixture.cluster.run(100);
    expect(fixture.state('S1')['kept']).toBe(1);
  });

  test('have their requests duplicated if the protocol opts in', async () => {
    const fixture = smallCluster(counting, {
      clients: ['C1'],
      doublesClients: true,
      network: { delayMsMin: 5, delayMsMax: 5, loss: 0, duplication: 1, late: 0, lateMsMax: 0 },
    });
    await fixture.cluster.run(0);
    fixture.cluster.fleet.ask('C1', 'count');
    await fixture.cluster.fleet.settle();
    await fixture.cluster.run(100);
    expect(fixture.state('S1')['kept']).toBe(2);
  });

  test('each node can have its own clock rate', async () => {
    const clock: Step = (state, event, ctx) => {
      if (event.kind === 'start') ctx.setTimer('tick', 100);
      if (event.kind === 'timer') state['lost'] = ctx.now();
    };
    const fixture = smallCluster(clock, { clockRates: { S1: 1.25 } });
    await fixture.cluster.run(85);
    expect([fixture.state('S1')['lost'], fixture.state('S2')['lost']]).toEqual([100, 0]);
    await fixture.cluster.run(100);
    expect(fixture.state('S2')['lost']).toBe(100);
  });
});

const scenario: Scenario = {
  name: 'two clients',
  servers: 3,
  clients: 2,
  network: { loss: 0.05 },
  faults: { kinds: ['isolate', 'crash'], episodes: 3, forMs: 1500 },
  workload: {
    everyMs: 50,
    command: (count) => (count % 2 ? { type: 'write', key: 'x', value: count } : { type: 'read', key: 'x' }),
  },
  settleWithinMs: 5000,
  mustAnswer: true,
};

function run(store: object = {}, seed = 1): Promise<Run> {
  const program = raftNode({ ...allReferenceParts, store: { ...referenceStore, ...store } });
  return runScenario({
    scenario,
    seed,
    open: openWith(program),
    protocol: raftView as unknown as ProtocolView,
    checkers: Object.values(raftCheckers).filter(({ id }) => id !== 'NO-OP'),
  });
}

describe('a simulation with clients', () => {
  test('gives each client its own request times and answers all requests', async () => {
    const times = (client: string): number[] =>
      generateRunConditions(scenario, 1).requests.flatMap((request) =>
        request.client === client ? [request.atMs] : [],
      );
    expect(times('C1').length).toBeGreaterThan(20);
    expect(times('C1')).not.toEqual(times('C2'));
    const result = await run();
    expect(result.broken).toBeUndefined();
    for (const client of ['C1', 'C2']) {
      const answers = answersIn(result, client) as KvOutcome[];
      expect(answers.length).toBeGreaterThan(5);
      expect(answers.at(-1)).toMatchObject({ type: 'ok', result: { type: 'error', code: 22 } });
    }
  });

  test('violates liveness if a client never succeeds', async () => {
    const lazy = await run({ perform: () => ({ type: 'info' }) satisfies KvOutcome });
    expect(lazy.broken).toMatchObject({ rule: { id: 'LIVE' }, isInvariant: false });
    expect(lazy.broken?.violation.summary).toMatch(/^C1's operation .* never succeeded/);
    const silent = await run({ perform: () => undefined });
    expect(silent.broken?.violation.summary).toMatch(/^C1's operation .* never got a result/);
  });
});

describe('an exploration with clients', () => {
  const model: Model = {
    name: 'one client',
    servers: 2,
    clients: 1,
    network: 'immediate',
    may: [{ do: 'ask', nodes: ['C1'], message: 'count', times: 1 }],
    statesMax: 1000,
  };

  test('covers client requests and the loss of requests and replies', async () => {
    const found = await explore({ model, checkers: [], open: openWith(nodeOf(counting)) });
    // The six states: initial, request sent, request lost or handled, reply lost or received.
    expect(found).toMatchObject({ verdict: 'complete', states: 6 });
  });

  test('checks goals on client state', async () => {
    const rule = { id: 'R', name: 'r', source: 's' };
    const goal = (is: number) => ({ node: 'C1', when: [{ field: 'lost', is }], otherwise: 'never', rule });
    const storeReply: Step = async (state, event, ctx) => {
      if (event.kind === 'client') state['lost'] = await ctx.rpc('S1', { type: 'read' });
      return event.kind === 'message' ? 7 : undefined;
    };
    const missedBy = async (is: number) =>
      (await explore({ model: { ...model, goals: [goal(is)] }, checkers: [], open: openWith(nodeOf(storeReply)) }))
        .missed;
    expect(await missedBy(7)).toBeUndefined();
    expect(await missedBy(8)).toMatchObject({ otherwise: 'never' });
  });
});
