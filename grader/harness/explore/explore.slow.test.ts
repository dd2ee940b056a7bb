import { describe, expect, test } from 'vitest';
import { exploreNaively } from '../../testing/harness/naive-explorer.ts';
import { raftNode } from '../../testing/harness/reference-parts.ts';
import { nodeOf, openWith, type TestNodeState, type Step } from '../../testing/harness/small-cluster.ts';
import { sampleSize } from '../../testing/sample.ts';
import { raftCheckers } from '../../protocols/raft/checkers/index.ts';
import { serversOf } from '../cluster/run-conditions.ts';
import type { OpenNode } from '../cluster/hosted-node.ts';
import type { Schedule } from '../cluster/schedule.ts';
import type { Run } from '../cluster/simulation.ts';
import { replay } from '../cluster/replay.ts';
import { randomFor, type Random } from '../kernel/random.ts';
import type { Context, NodeEvent } from '../node/node.ts';
import { put } from '../../protocols/raft/script.ts';
import { Broken, type Checker } from '../trace/checker.ts';
import { explore, type Exploration } from './explore.ts';
import type { Model } from './model.ts';

const model = (overrides: Partial<Model>): Model => ({
  name: 'test',
  servers: 2,
  network: 'reordering',
  may: [],
  statesMax: 100_000,
  ...overrides,
});

const open = (step: Step): OpenNode => openWith(nodeOf(step));

/** Checks that every server's `lost` field stays below the limit. */
const below = (limit: number): Checker<null> => ({
  id: 'BELOW',
  name: `lost stays below ${limit}`,
  source: 'this test',
  start: null,
  step: (memory, event) =>
    event.kind === 'step' && (event.after['lost'] as number) >= limit
      ? new Broken({ summary: `${event.node} reached ${limit}`, nodes: [event.node] })
      : memory,
});

/** Checks that a value is on disk before the server confirms it. */
const confirmedIsDurable: Checker<Readonly<Record<string, unknown>>> = {
  id: 'KEPT',
  name: 'what is confirmed is on disk',
  source: 'this test',
  start: {},
  step: (disks, event) => {
    if (event.kind === 'written') return { ...disks, [event.node]: event.disk['kept'] };
    if (event.kind !== 'leave' || event.departure.kind !== 'reply' || event.departure.reply === disks[event.node])
      return disks;
    return new Broken({ summary: `${event.node} confirmed what it had not kept`, nodes: [event.node] });
  },
};

/**
 * Explores the model and compares the result with a naive search. State counts are only compared for complete searches,
 * because otherwise they depend on search order.
 */
async function exploreAndCompare(
  testModel: Model,
  step: Step,
  checkers: readonly Checker[] = [],
): Promise<Exploration> {
  const found = await explore({ model: testModel, checkers, open: open(step) });
  const naive = await exploreNaively(testModel, checkers, open(step));
  expect(found.verdict).toBe(naive.verdict);
  if (found.verdict === 'complete') expect(found.states).toBe(naive.states);
  if (found.verdict !== 'cut') expect(found.depth).toBe(naive.depth);
  expect(found.found && (found.found.broken?.rule.id ?? 'fault')).toBe(naive.broken);
  if (found.found?.broken)
    expect((await replaySchedule(testModel, step, checkers, found.found.schedule)).broken?.rule).toEqual(
      found.found.broken.rule,
    );
  return found;
}

/** Replays a schedule on real nodes. */
function replaySchedule(testModel: Model, step: Step, checkers: readonly Checker[], schedule: Schedule): Promise<Run> {
  return replay({
    schedule,
    seed: 1,
    servers: serversOf(testModel),
    start: {},
    open: open(step),
    checkers,
    atOnce: { mayFire: () => true },
  });
}

/** S1 forwards each client number to S2, which persists the highest and replies with it. */
const storeHighest: Step = (state, event, ctx) => {
  if (event.kind === 'client') ctx.send('S2', { type: 'Keep', n: event.message } as never);
  if (event.kind === 'reply') state['lost'] = Math.max(state['lost'] as number, event.reply as number);
  if (event.kind !== 'message') return undefined;
  state['kept'] = Math.max(state['kept'] as number, (event.message as never as { n: number }).n);
  void ctx.persist();
  return state['kept'];
};

const askS1 = (message: unknown) => ({ do: 'ask', nodes: ['S1'], message, times: 1 }) as const;

describe('message reordering, loss and duplication', () => {
  test('a reordering network can deliver a sent message at any time', async () => {
    const found = await exploreAndCompare(model({ may: [askS1(1), askS1(2)] }), storeHighest);
    // The states combine the requests made (neither, 1, 2 or both), the value that S2 stored, and the reply that S1
    // received.
    expect(found).toMatchObject({ verdict: 'complete', depth: 6 });
    expect(found.states).toBeGreaterThan(10);
  });

  test('an immediate network delivers or drops the oldest message first', async () => {
    const found = await exploreAndCompare(model({ network: 'immediate', may: [askS1(1), askS1(2)] }), storeHighest);
    expect(found.verdict).toBe('complete');
    // Two requests, two deliveries and two replies.
    expect(found.depth).toBe(6);
  });

  test('finds a shortest counterexample, which replays on real nodes', async () => {
    const testModel = model({ may: [askS1(1), askS1(2), askS1(3)] });
    const { found, verdict } = await exploreAndCompare(testModel, storeHighest, [below(3)]);
    expect(verdict).toBe('violated');
    expect(found?.schedule.map(({ choice }) => choice.do)).toEqual(['start', 'start', 'ask', 'deliver', 'deliver']);
    const run = await replaySchedule(testModel, storeHighest, [below(3)], found?.schedule ?? []);
    expect(run.broken?.rule.id).toBe('BELOW');
    expect(run.schedule).toHaveLength(5);
  });

  test('reports the earlier of two violations', async () => {
    const forgetful: Step = (state, event, ctx) => {
      if (event.kind === 'message') return (event.message as never as { n: number }).n;
      return storeHighest(state, event, ctx);
    };
    const sooner = await exploreAndCompare(model({ may: [askS1(1)] }), forgetful, [below(1), confirmedIsDurable]);
    expect(sooner.found?.broken?.rule.id).toBe('KEPT');
    const later = await exploreAndCompare(model({ may: [askS1(1)] }), storeHighest, [confirmedIsDurable, below(1)]);
    expect(later.found?.broken?.rule.id).toBe('BELOW');
  });

  test('code that throws is a counterexample', async () => {
    const throwing: Step = (state, event, ctx) => {
      if (event.kind === 'message' && state['kept'] === 2) throw new Error('I had 2 already');
      return storeHighest(state, event, ctx);
    };
    const { verdict, found } = await exploreAndCompare(model({ may: [askS1(1), askS1(2)] }), throwing);
    expect(verdict).toBe('violated');
    expect(found?.transition.fault?.summary).toContain('I had 2 already');
    expect(found?.schedule.map(({ choice }) => choice.do)).toEqual(['start', 'start', 'ask', 'deliver', 'deliver']);
  });

  test('reports a livelock as a counterexample instead of hanging', async () => {
    const busy: Step = (state, event, ctx) => {
      if (event.kind === 'start') return;
      state['lost'] = ((state['lost'] as number) + 1) % 7;
      void ctx.persist();
    };
    const { verdict, found } = await exploreAndCompare(model({ may: [askS1(1)] }), busy);
    expect(verdict).toBe('violated');
    expect(found?.transition.isLivelocked).toBe(true);
  });

  test('stops at the state limit with the verdict cut', async () => {
    const counter: Step = (state, event, ctx) => {
      if (event.kind === 'start') ctx.setTimer('tick', 1);
      if (event.kind !== 'timer') return;
      state['lost'] = (state['lost'] as number) + 1;
      ctx.setTimer('tick', 1);
    };
    const found = await exploreAndCompare(
      model({ servers: 1, may: [{ do: 'fire', timer: 'tick' }], statesMax: 50 }),
      counter,
    );
    expect(found).toMatchObject({ verdict: 'cut', states: 50 });
  });
});

test('stops at the run limit when every event leads to a new state', async () => {
  const counting: Step = (state, event) => {
    if (event.kind === 'client') state['lost'] = (state['lost'] as number) + 1;
  };
  const found = await explore({
    model: model({ servers: 1, may: [{ do: 'ask', message: 1 }], runsMax: 100 }),
    checkers: [],
    open: open(counting),
  });
  expect(found).toMatchObject({ verdict: 'cut', states: 100 });
});

test('stops long before the run limit when every event makes the state larger', async () => {
  const recording: Step = (state, event) => {
    if (event.kind === 'client') state['lost'] = String(state['lost']) + 'x'.repeat(10_000);
  };
  const found = await explore({
    model: model({ servers: 1, may: [{ do: 'ask', message: 1 }], runsMax: 300 }),
    checkers: [],
    open: open(recording),
  });
  expect(found.verdict).toBe('cut');
  expect(found.states).toBeLessThan(150);
});

describe('model options', () => {
  const ticking: Step = (state, event, ctx) => {
    if (event.kind === 'start') ctx.setTimer('tick', 1);
    if (event.kind !== 'timer') return;
    state['lost'] = (state['lost'] as number) + 1;
    ctx.setTimer('tick', 1);
  };

  test('fires a timer only if it is set, within the limits of times, nodes and when', async () => {
    const states = async (...may: Model['may']): Promise<number> =>
      (await exploreAndCompare(model({ may }), ticking)).states;
    expect(await states({ do: 'fire', timer: 'tick', times: 2 })).toBe(6);
    expect(await states({ do: 'fire', timer: 'tick', nodes: ['S1'], times: 2 })).toBe(3);
    expect(await states({ do: 'fire', timer: 'tick', when: [{ field: 'lost', atMost: 1 }] })).toBe(9);
    expect(await states({ do: 'fire', timer: 'tock', times: 2 })).toBe(1);
  });

  test('anyTimerBut fires each custom timer once per setting', async () => {
    const once: Step = (state, event, ctx) => {
      if (event.kind === 'start') ctx.setTimer('mine', 1);
      if (event.kind === 'timer') state['lost'] = (state['lost'] as number) + 1;
    };
    const states = async (extra: Partial<Model>): Promise<number> =>
      (await explore({ model: model({ servers: 1, may: [], ...extra }), checkers: [], open: open(once) })).states;
    expect(await states({})).toBe(1);
    expect(await states({ anyTimerBut: ['mine'] })).toBe(1);
    expect(await states({ anyTimerBut: ['election'] })).toBe(2);
    expect(await states({ anyTimerBut: ['election'], may: [{ do: 'fire', timer: 'mine', times: 3 }] })).toBe(4);
  });

  test('setupAgoMs advances all clocks once after the setup', async () => {
    const clock: Step = (state, event, ctx) => {
      state[event.kind === 'timer' ? 'lost' : 'kept'] = ctx.now();
      ctx.setTimer('tick', 1);
    };
    const testModel = model({
      servers: 1,
      setup: [{ do: 'fire', node: 'S1', timer: 'tick' }],
      setupAgoMs: 700,
      may: [
        { do: 'ask', message: 1 },
        { do: 'fire', timer: 'tick' },
      ],
    });
    const { graph, verdict, found } = await explore({ model: testModel, checkers: [below(700)], open: open(clock) });
    expect(verdict).toBe('violated');
    expect(graph.states.items.map(({ state }) => `${String(state['kept'])} ${String(state['lost'])}`)).toEqual(
      expect.arrayContaining(['0 0', '700 0', '0 700']),
    );
    expect((await replaySchedule(testModel, clock, [below(700)], found?.schedule ?? [])).broken?.rule.id).toBe('BELOW');
  });

  test('per applies the limit separately to each value of a field', async () => {
    const oncePerValue = await exploreAndCompare(
      model({
        servers: 1,
        may: [{ do: 'fire', timer: 'tick', per: 'lost', times: 1, when: [{ field: 'lost', atMost: 4 }] }],
      }),
      ticking,
    );
    expect(oncePerValue.states).toBe(6);
  });

  test('injects a message and discards its reply', async () => {
    const inject = { do: 'inject', from: 'S1', to: 'S2', message: { type: 'Keep', n: 5 } as never } as const;
    const found = await exploreAndCompare(model({ may: [inject] }), storeHighest, [below(1)]);
    expect(found).toMatchObject({ verdict: 'complete', states: 2 });
  });

  test('runs the setup first and does not redeliver its messages', async () => {
    const setup = [{ do: 'ask', node: 'S1', message: 1 }, { do: 'deliver' }] as const;
    expect(await exploreAndCompare(model({ setup, may: [] }), storeHighest)).toMatchObject({ states: 1 });
    const half = [setup[0], { do: 'deliver', until: { node: 'S2', field: 'kept', is: 1 } }] as const;
    expect(await exploreAndCompare(model({ setup: half, may: [] }), storeHighest)).toMatchObject({ states: 2 });
    const lost = [setup[0], { do: 'deliver', among: ['S1'] }] as const;
    expect(await exploreAndCompare(model({ setup: lost, may: [] }), storeHighest)).toMatchObject({ states: 1 });
  });

  test('reports only unreachable goals', async () => {
    const goal = (kept: number) =>
      ({
        node: 'S2',
        when: [{ field: 'kept', is: kept }],
        otherwise: `S2 never keeps ${kept}`,
        rule: below(1),
      }) as const;
    const found = await explore({
      model: model({ may: [askS1(1)], goals: [goal(1), goal(2)] }),
      checkers: [],
      open: open(storeHighest),
    });
    expect(found.missed?.otherwise).toBe('S2 never keeps 2');
  });

  test('merges states that differ only in stale fields', async () => {
    const may = [{ do: 'fire', timer: 'tick', nodes: ['S1'], when: [{ field: 'lost', atMost: 2 }] }] as const;
    const stale = [{ fields: ['lost'], unless: { field: 'kept', is: 1 } }];
    expect((await exploreAndCompare(model({ may, stale }), ticking)).states).toBe(1);
    expect((await exploreAndCompare(model({ may }), ticking)).states).toBe(4);
  });
});

describe('crashes', () => {
  const crash = { do: 'crash', nodes: ['S2'], times: 1 } as const;
  const restart = { do: 'restart' } as const;

  test('occur before each effect and between steps, and preserve completed writes', async () => {
    const found = await exploreAndCompare(model({ may: [askS1(1), crash, restart] }), storeHighest, [
      confirmedIsDurable,
    ]);
    expect(found.verdict).toBe('complete');
    const midStepCrashes = found.graph.transitions.filter(({ afterEffects }) => afterEffects !== undefined);
    // One crash point before the write and one before the reply.
    expect(new Set(midStepCrashes.map(({ afterEffects }) => afterEffects))).toEqual(new Set([0, 1]));
    expect(midStepCrashes.map(({ to }) => found.graph.states.item(to).disk['kept'])).toContain(1);
  });

  test('expose a reply sent before its write, and appear in the schedule', async () => {
    const repliesBeforeWrite: Step = (state, event, ctx) => {
      if (event.kind === 'message') {
        state['kept'] = 1;
        ctx.reply(1);
        void ctx.persist();
        return undefined;
      }
      if (event.kind === 'start' && state['kept'] === 0) state['lost'] = 0;
      return storeHighest(state, event, ctx);
    };
    /** Detects that S2 confirmed a value and then restarted without it. */
    const forgotten: Checker<boolean> = {
      id: 'FORGOTTEN',
      name: 'what was confirmed is not forgotten',
      source: 'this test',
      start: false,
      step: (isConfirmed, event) => {
        if (event.kind === 'leave' && event.departure.kind === 'reply') return true;
        if (event.kind === 'restart' && isConfirmed && event.state['kept'] === 0)
          return new Broken({ summary: 'S2 forgot', nodes: ['S2'] });
        return isConfirmed;
      },
    };
    const testModel = model({ may: [askS1(1), crash, restart] });
    const { found } = await exploreAndCompare(testModel, repliesBeforeWrite, [forgotten]);
    expect(found?.schedule.map(({ choice }) => choice.do)).toEqual([
      'start',
      'start',
      'ask',
      'crash',
      'deliver',
      'restart',
    ]);
    expect(found?.schedule[3]?.choice).toMatchObject({ afterEffects: 1 });
  });

  test('drop replies to the crashed incarnation', async () => {
    const found = await exploreAndCompare(
      model({ may: [askS1(1), { do: 'crash', nodes: ['S1'], times: 1 }, restart] }),
      storeHighest,
    );
    expect(found.verdict).toBe('complete');
    const received = found.graph.states.items.filter(
      ({ nodeIndex, incarnation, state }) => nodeIndex === 0 && incarnation === 1 && state['lost'] === 1,
    );
    // These are replies to the new incarnation, which can also receive the client request.
    expect(received.length).toBeGreaterThan(0);
    const nothingAsked = await exploreAndCompare(
      model({
        setup: [
          { do: 'ask', node: 'S1', message: 1 },
          { do: 'crash', node: 'S1' },
          { do: 'restart', node: 'S1' },
        ],
        may: [],
      }),
      storeHighest,
      [below(1)],
    );
    expect(nothingAsked.verdict).toBe('complete');
  });
});

describe('async handlers', () => {
  /** S1 calls S2 and then S3, and sums their replies. */
  const sumReplies: Step = async (state, event, ctx) => {
    if (event.kind === 'message') return ctx.id === 'S2' ? 1 : 10;
    if (event.kind !== 'client') return undefined;
    const first = (await ctx.rpc('S2', { type: 'Ask' })) as number;
    await ctx.persist();
    const second = (await ctx.rpc('S3', { type: 'Ask' })) as number;
    state['lost'] = (state['lost'] as number) + first + second;
    return state['lost'];
  };

  test('restores a suspended node by replaying its inputs', async () => {
    for (const network of ['reordering', 'immediate'] as const) {
      const found = await exploreAndCompare(
        model({ servers: 3, network, may: [askS1('add'), { do: 'ask', nodes: ['S1'], message: 'again', times: 1 }] }),
        sumReplies,
      );
      expect(found.verdict).toBe('complete');
      const sums = found.graph.states.items
        .filter(({ nodeIndex }) => nodeIndex === 0)
        .map(({ state }) => state['lost'] as number);
      expect(Math.max(...sums)).toBe(22);
    }
  });

  test('steps of a restored node list only the fields that changed', async () => {
    const listing: Step = (state, event, ctx) => {
      if (event.kind === 'start') state['list'] = [1, 2, 3];
      return sumReplies(state, event, ctx);
    };
    const { graph } = await exploreAndCompare(model({ servers: 3, may: [askS1('add')] }), listing);
    const steps = graph.transitions.flatMap(({ events }) => events).filter((event) => event.kind === 'step');
    const changing = steps.filter(({ changed }) => changed.includes('list'));
    expect(changing.every(({ event }) => event.kind === 'start')).toBe(true);
    expect(steps.some(({ event }) => event.kind === 'reply')).toBe(true);
  });

  test('finds and replays a violation after an await', async () => {
    const { found } = await exploreAndCompare(model({ servers: 3, may: [askS1('add')] }), sumReplies, [below(11)]);
    expect(found?.broken?.rule.id).toBe('BELOW');
  });

  test('a zero-length sleep ends with its step unless the model schedules it, and a longer one can end at any time', async () => {
    const sleeping =
      (ms: number): Step =>
      async (state, event, ctx) => {
        if (event.kind !== 'client') return;
        state['kept'] = event.message;
        await ctx.after(ms);
        state['lost'] = state['kept'];
      };
    const may = [askS1(1), askS1(2)];
    const hasSuspendedState = async (step: Step, extra: Model['may'] = []): Promise<boolean> => {
      const { graph, verdict } = await explore({
        model: model({ servers: 1, may: [...may, ...extra] }),
        checkers: [],
        open: open(step),
      });
      expect(verdict).toBe('complete');
      return graph.states.items.some(({ state }) => state['kept'] !== state['lost']);
    };
    expect(await hasSuspendedState(sleeping(0))).toBe(false);
    expect(
      await hasSuspendedState(sleeping(0), [
        { do: 'fire', timer: 'soon 1' },
        { do: 'fire', timer: 'soon 2' },
      ]),
    ).toBe(true);
    expect(await hasSuspendedState(sleeping(1))).toBe(true);
  });

  test('the model can limit how often a sleep ends', async () => {
    const sleeper: Step = async (state, event, ctx) => {
      if (event.kind !== 'client') return;
      for (let times = 0; times < 5; times++) {
        await ctx.after(10);
        state['lost'] = (state['lost'] as number) + 1;
      }
    };
    const staysBelow = async (limit: number, extra: Model['may']): Promise<boolean> => {
      const { verdict } = await explore({
        model: model({ servers: 1, may: [askS1(1), ...extra] }),
        checkers: [below(limit)],
        open: open(sleeper),
      });
      return verdict === 'complete';
    };
    expect(await staysBelow(5, [])).toBe(false);
    expect(await staysBelow(2, [{ do: 'fire', timer: 'after 1', times: 2 }])).toBe(false);
    expect(await staysBelow(3, [{ do: 'fire', timer: 'after 1', times: 2 }])).toBe(true);
  });

  test('gives the same result when nodes run concurrently', async () => {
    const testModel = model({ servers: 3, may: [askS1('add'), { do: 'crash', times: 1 }, { do: 'restart' }] });
    const [single, many] = await Promise.all(
      [1, 16].map((concurrency) => explore({ model: testModel, checkers: [], open: open(sumReplies), concurrency })),
    );
    expect(many?.states).toBe(single?.states);
    expect(many?.graph.transitions.map(({ to }) => to)).toEqual(single?.graph.transitions.map(({ to }) => to));
  });
});

/**
 * Generates a random two-server protocol whose behaviour depends only on the seed, the node, its state and the event.
 */
function randomProtocol(seed: number, awaits?: Rule['awaits']): Step {
  return (state, event, ctx) => {
    const generated = randomRule(
      randomFor(seed, `${ctx.id} ${textOf(event)} ${state['lost'] as number} ${state['kept'] as number}`),
    );
    const rule = awaits ? { ...generated, awaits } : generated;
    state['lost'] = rule.lost;
    for (const action of rule.actions) act(action, rule, state, ctx);
    const answer = event.kind === 'message' && rule.answers ? rule.lost : undefined;
    return rule.awaits === 'nothing' ? answer : afterWaiting(rule, state, ctx, answer);
  };
}

async function afterWaiting(
  { awaits, lost }: Rule,
  state: TestNodeState,
  ctx: Context,
  answer: unknown,
): Promise<unknown> {
  const received = awaits === 'a reply' ? await ctx.rpc(other(ctx), { type: `Say ${lost % 2}` }) : undefined;
  if (state['kept'] !== ctx.disk['kept']) await ctx.persist();
  state['lost'] = typeof received === 'number' ? received : 2;
  return answer;
}

const other = (ctx: Context): string => (ctx.id === 'S1' ? 'S2' : 'S1');

interface Rule {
  readonly lost: number;
  readonly kept: number;
  readonly answers: boolean;
  readonly awaits: 'nothing' | 'a write' | 'a reply';
  readonly actions: readonly ('send' | 'persist' | 'timer' | 'cancel' | 'keep')[];
}

function randomRule(random: Random): Rule {
  const actions = Array.from({ length: random.between(0, 2) }, () =>
    random.pick(['send', 'persist', 'timer', 'cancel', 'keep'] as const),
  );
  const awaits = random.pick(['nothing', 'nothing', 'nothing', 'nothing', 'a write', 'a reply'] as const);
  return { lost: random.between(0, 2), kept: random.between(0, 1), answers: random.chance(0.5), awaits, actions };
}

function act(action: Rule['actions'][number], { lost, kept }: Rule, state: TestNodeState, ctx: Context): void {
  if (action === 'send') ctx.send(other(ctx), { type: `Say ${lost % 2}` });
  if (action === 'timer') ctx.setTimer('tick', 1);
  if (action === 'cancel') ctx.cancelTimer('tick');
  if (action === 'keep') state['kept'] = kept;
  // Persist only changed values, or each completed write could trigger another forever.
  if (action === 'persist' && state['kept'] !== ctx.disk['kept']) void ctx.persist();
}

function textOf(event: NodeEvent): string {
  if (event.kind === 'message') return event.message.type;
  return event.kind === 'reply' ? `reply ${event.reply as number}` : event.kind;
}

test('matches naive breadth-first search in states, verdict and depth on random protocols', async () => {
  const counts = { complete: 0, cut: 0, violated: 0 };
  for (let seed = 1; seed <= sampleSize(60); seed++) {
    const testModel = model({
      network: seed % 2 === 0 ? 'reordering' : 'immediate',
      may: [
        { do: 'fire', timer: 'tick', times: 1 },
        { do: 'ask', message: 'do', times: 1, per: 'kept' },
        ...(seed % 3 === 0 ? ([{ do: 'crash', times: 1 }, { do: 'restart' }] as const) : []),
      ],
      statesMax: 800,
    });
    const checkers = seed % 4 === 0 ? [below(2), confirmedIsDurable] : [];
    counts[(await exploreAndCompare(testModel, randomProtocol(seed), checkers)).verdict]++;
  }
  // Each verdict must occur often enough for the comparison to be meaningful.
  expect(counts.complete).toBeGreaterThan(sampleSize(20));
  expect(Math.min(counts.cut, counts.violated)).toBeGreaterThan(sampleSize(5));
});

test('merges equivalent states without changing verdicts when checkers read only effects', async () => {
  const counts = { complete: 0, cut: 0, violated: 0 };
  let [mergedStates, baselineStates] = [0, 0];
  const ofEffects: Checker<Readonly<Record<string, unknown>>> = { ...confirmedIsDurable, ofEffects: true };
  for (let seed = 1; seed <= sampleSize(150); seed++) {
    const rule = { id: 'R', name: 'r', source: 's' };
    const testModel = model({
      may: [
        { do: 'fire', timer: 'tick', times: 1 },
        { do: 'ask', message: 'do', times: 1, per: 'kept' },
        ...(seed % 3 === 0 ? ([{ do: 'crash', times: 1 }, { do: 'restart' }] as const) : []),
      ],
      goals: [
        { node: 'S1', when: [{ field: 'lost', is: 2 }], otherwise: 'never 2', rule },
        {
          node: 'S2',
          when: [
            { field: 'kept', is: 1 },
            { field: 'lost', is: 1 },
          ],
          otherwise: 'never 1 and 1',
          rule,
        },
      ],
      statesMax: 3000,
    });
    const step = randomProtocol(seed, 'nothing');
    const found = await explore({ model: testModel, checkers: [ofEffects], open: open(step), mergeThreshold: 0 });
    // The baseline without merging, which the previous test compares with naive search.
    const baseline = await explore({ model: testModel, checkers: [confirmedIsDurable], open: open(step) });
    if (baseline.verdict === 'cut') continue;
    counts[baseline.verdict]++;
    expect(found.verdict).toBe(baseline.verdict);
    expect(found.missed?.otherwise).toBe(baseline.missed?.otherwise);
    if (baseline.verdict === 'violated') {
      expect(found.depth).toBe(baseline.depth);
      expect((await replaySchedule(testModel, step, [ofEffects], found.found?.schedule ?? [])).broken?.rule.id).toBe(
        found.found?.broken?.rule.id,
      );
    } else {
      expect(found.states).toBeLessThanOrEqual(baseline.states);
      mergedStates += found.states;
      baselineStates += baseline.states;
    }
  }
  expect(counts.complete).toBeGreaterThan(sampleSize(40));
  expect(counts.violated).toBeGreaterThan(sampleSize(10));
  expect(mergedStates).toBeLessThan(baselineStates);
});

test('matches naive breadth-first search on complete Raft nodes', async () => {
  const raft: Model = {
    name: 'an election',
    servers: 3,
    network: 'immediate',
    may: [
      { do: 'fire', timer: 'election', when: [{ field: 'currentTerm', atMost: 0 }] },
      { do: 'ask', message: put('x'), when: [{ field: 'role', is: 'leader' }], times: 1 },
    ],
    statesMax: 3000,
  };
  const checkers = [raftCheckers.ES, raftCheckers.LC, raftCheckers.LM];
  const openRaft = openWith(raftNode());
  const found = await explore({ model: raft, checkers, open: openRaft });
  const naive = await exploreNaively(raft, checkers, openRaft);
  expect(found).toMatchObject({ verdict: naive.verdict, states: naive.states, depth: naive.depth });
  expect(found.verdict).toBe('complete');
});

test('is deterministic', async () => {
  const testModel = model({ may: [askS1(1), askS1(2), { do: 'crash', times: 1 }, { do: 'restart' }] });
  const results = [
    await explore({ model: testModel, checkers: [], open: open(storeHighest) }),
    await explore({ model: testModel, checkers: [], open: open(storeHighest) }),
  ];
  const [first, second] = results.map(({ states, depth, graph }) => ({ states, depth, moves: graph.transitions }));
  expect(second).toEqual(first);
});

test('freezes the requests and injected messages of a model', async () => {
  const message = { type: 'Test', list: [1] };
  const step: Step = (state, event) => {
    if (event.kind === 'client' || event.kind === 'message')
      state['frozen'] = Object.isFrozen((event.message as { list?: unknown }).list);
  };
  const testModel = model({
    may: [
      { do: 'ask', nodes: ['S1'], message, times: 1 },
      { do: 'inject', from: 'S1', to: 'S2', message, times: 1 },
    ],
  });
  const goals = ['S1', 'S2'].map((node) => ({
    node,
    when: [{ field: 'frozen', is: true }],
    otherwise: node,
    rule: below(1),
  }));
  const { missed, verdict } = await explore({ model: { ...testModel, goals }, checkers: [], open: open(step) });
  expect([missed, verdict]).toEqual([undefined, 'complete']);
});
