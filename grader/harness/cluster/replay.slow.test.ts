import { describe, expect, test } from 'vitest';
import { raftNode } from '../../testing/harness/reference-parts.ts';
import { openWith } from '../../testing/harness/small-cluster.ts';
import { sampleSize } from '../../testing/sample.ts';
import { raftCheckers } from '../../protocols/raft/checkers/index.ts';
import type { NodeProgram } from '../node/node.ts';
import type { TraceEvent } from '../trace/events.ts';
import { Trace } from '../trace/trace.ts';
import { serversOf } from './run-conditions.ts';
import { raftView } from '../../protocols/raft/view.ts';
import { StepwiseRun, replay } from './replay.ts';
import type { ProtocolView, Scenario } from './scenario.ts';
import type { Schedule } from './schedule.ts';
import { runScenario, type Run } from './simulation.ts';

const put = (count: number): object => ({ command: { op: 'put', key: `k${count}`, value: count } });

const heavyFaults: Scenario = {
  name: 'everything goes wrong',
  servers: 5,
  network: { loss: 0.1, duplication: 0.1, late: 0.1 },
  faults: {
    kinds: ['pause', 'crash', 'split', 'isolate', 'one-way', 'bridge', 'flapping', 'slow-disk'],
    episodes: 8,
    forMs: 3000,
  },
  workload: { everyMs: 60, command: put },
};

const run = (scenario: Scenario, seed: number, program: NodeProgram<object> = raftNode()): Promise<Run> =>
  runScenario({
    scenario,
    seed,
    open: openWith(program),
    protocol: raftView as unknown as ProtocolView,
    checkers: Object.values(raftCheckers),
  });

function replayOf(
  { seed }: Run,
  scenario: Scenario,
  schedule: Schedule,
  program: NodeProgram<object> = raftNode(),
): Promise<Run> {
  return replay({
    schedule,
    seed,
    servers: serversOf(scenario),
    start: scenario.start ?? {},
    open: openWith(program),
    checkers: Object.values(raftCheckers),
  });
}

/** Network and pause events, which a replay doesn't reproduce. */
const isEnvironmentEvent = ({ kind }: TraceEvent): boolean =>
  kind === 'network' || kind === 'links' || kind === 'pause' || kind === 'resume';

function hashOf(events: readonly TraceEvent[]): string {
  const trace = new Trace();
  for (const event of events) if (!isEnvironmentEvent(event)) trace.append(event);
  return trace.hash();
}

describe('replay', () => {
  test('reproduces a simulated run with faults exactly', async () => {
    for (let seed = 1; seed <= sampleSize(25); seed++) {
      const original = await run(heavyFaults, seed);
      const replayed = await replayOf(original, heavyFaults, original.schedule);
      expect(hashOf(replayed.trace.events), `seed ${seed}`).toBe(hashOf(original.trace.events));
      expect(replayed.schedule).toEqual(original.schedule);
    }
  });

  test('reproduces async handlers and RPC timeouts', async () => {
    // Replies are stored in the state so that they appear in the trace.
    const program: NodeProgram<object> = {
      fresh: () => ({ heard: [] as string[] }),
      durable: ['heard'],
      step: async (state, event, ctx) => {
        const { heard } = state as { heard: string[] };
        if (event.kind === 'message') return ctx.random() < 0.7 ? `to ${event.from}` : undefined;
        if (event.kind !== 'client') return undefined;
        await Promise.all(
          ctx.peers.map(async (peer) => {
            heard.push(await ctx.rpc(peer, { type: 'Ask' }, 40).then(String, () => `${peer} is silent`));
            await ctx.persist();
          }),
        );
        return heard.length;
      },
    };
    const scenario: Scenario = {
      name: 'clients that ask',
      servers: 3,
      network: { loss: 0.2, duplication: 0.1, late: 0.2 },
      faults: { kinds: ['crash', 'pause'], episodes: 4, forMs: 1500 },
      script: [1, 2, 3].flatMap((n) => ['S1', 'S2', 'S3'].map((node) => ({ do: 'ask', node, message: n }) as const)),
    };
    const original = await runScenario({
      scenario,
      seed: 3,
      open: openWith(program),
      protocol: raftView as unknown as ProtocolView,
      checkers: [],
    });
    expect(JSON.stringify(original.trace.events)).toContain('is silent');
    const replayed = await replay({
      schedule: original.schedule,
      seed: 3,
      servers: serversOf(scenario),
      start: {},
      open: openWith(program),
      checkers: [],
    });
    expect(hashOf(replayed.trace.events)).toBe(hashOf(original.trace.events));
  });

  test('skips a step whose cause was removed', async () => {
    const original = await run(
      { ...heavyFaults, network: {}, faults: { kinds: ['crash'], episodes: 1, forMs: 800 } },
      1,
    );
    const withoutTimers = original.schedule.filter(({ choice }) => choice.do !== 'fire');
    const replayed = await replayOf(original, heavyFaults, withoutTimers);
    expect(replayed.error).toBeUndefined();
    // Without timers no election starts, so there is nothing to deliver.
    expect(replayed.schedule.some(({ choice }) => choice.do === 'deliver')).toBe(false);
    expect(replayed.schedule.filter(({ choice }) => choice.do === 'start')).toHaveLength(5);
  });

  test('finds no violation in correct code when steps are removed from a schedule', async () => {
    for (let seed = 1; seed <= 10; seed++) {
      const original = await run(heavyFaults, seed);
      for (let dropEvery = 2; dropEvery <= 5; dropEvery++) {
        const part = original.schedule.filter(
          ({ id, choice }) => choice.do === 'start' || (id * 7919 + seed) % dropEvery !== 0,
        );
        const replayed = await replayOf(original, heavyFaults, part);
        expect(
          replayed.broken?.violation ?? replayed.error,
          `seed ${seed}, one in ${dropEvery} left out`,
        ).toBeUndefined();
      }
    }
  });
});

describe('with instant writes', () => {
  test('effects after a write belong to the step that started it', async () => {
    const program: NodeProgram<object> = {
      fresh: () => ({ kept: 0 }),
      durable: ['kept'],
      step: (state, event, ctx) => {
        if (event.kind === 'client') {
          (state as { kept: number }).kept = 1;
          void ctx.persist();
          ctx.send('S2', { type: 'After' });
        }
      },
    };
    const schedule: Schedule = [
      { id: 1, at: 0, choice: { do: 'ask', node: 'S1', message: 'go' } },
      { id: 2, at: 0, choice: { do: 'deliver', cause: 1, to: 'S2', nth: 0 } },
    ];
    const { trace } = await replay({
      schedule,
      seed: 1,
      servers: ['S1', 'S2'],
      start: {},
      open: openWith(program),
      checkers: [],
      atOnce: { mayFire: () => true },
    });
    const summary = trace.events.map((event) =>
      event.kind === 'step' ? `${event.node} ${event.event.kind}` : event.kind,
    );
    expect(summary).toEqual(['begin', 'S1 client', 'leave', 'written', 'leave', 'S1 durable', 'S2 message']);
  });

  test('a crash right after a write keeps the write and drops later effects', async () => {
    const program: NodeProgram<object> = {
      fresh: () => ({ kept: 0 }),
      durable: ['kept'],
      step: (state, event, ctx) => {
        if (event.kind !== 'client') return;
        (state as { kept: number }).kept = 1;
        void ctx.persist();
        ctx.send('S2', { type: 'After' });
      },
    };
    const schedule: Schedule = [
      { id: 1, at: 0, choice: { do: 'crash', node: 'S1', afterEffects: 1 } },
      { id: 2, at: 0, choice: { do: 'ask', node: 'S1', message: 'go' } },
      { id: 3, at: 0, choice: { do: 'deliver', cause: 2, to: 'S2', nth: 0 } },
    ];
    const { trace } = await replay({
      schedule,
      seed: 1,
      servers: ['S1', 'S2'],
      start: {},
      open: openWith(program),
      checkers: [],
      atOnce: { mayFire: () => true },
    });
    expect(trace.events.at(-1)).toMatchObject({ kind: 'crash', node: 'S1', unsent: 1, disk: { kept: 1 } });
  });
});

test('next() lists exactly the possible steps', async () => {
  const program: NodeProgram<object> = {
    fresh: () => ({ asked: 0 }),
    durable: ['asked'],
    step: (state, event, ctx) => {
      if (event.kind === 'message') return 'heard';
      if (event.kind !== 'client') return undefined;
      (state as { asked: number }).asked += 1;
      void ctx.persist();
      ctx.setTimer('alarm', 50);
      void ctx.rpc('S2', { type: 'Ask' }, 200).catch(() => undefined);
      return undefined;
    },
  };
  const start: Schedule = ['S1', 'S2'].map((node, i) => ({ id: i + 1, at: 0, choice: { do: 'start', node } }));
  const stepwise = await StepwiseRun.begin({
    seed: 1,
    servers: ['S1', 'S2'],
    start: {},
    open: openWith(program),
    checkers: [],
    requests: (requestCount) => [`request ${requestCount + 1}`],
  });
  await stepwise.play(start);
  /** Takes the named step and returns the possible next steps. */
  const after = async (taken?: string): Promise<readonly string[]> => {
    const labelledSteps = () =>
      stepwise
        .next()
        .map(
          ({ step, node, envelope }) =>
            [`${node} ${step.choice.do}${envelope ? (envelope.reply ? ' reply' : ' message') : ''}`, step] as const,
        );
    const step = labelledSteps().find(([name]) => name === taken)?.[1];
    if (step) await stepwise.play([step]);
    return labelledSteps().map(([name, { at }]) => `${at} ${name}`);
  };
  expect(await after()).toEqual(['1 S1 ask', '1 S1 crash', '1 S2 ask', '1 S2 crash']);
  // The message waits for the write, but the timer and the RPC timeout are already running.
  expect(await after('S1 ask')).toEqual([
    '201 S1 give-up',
    '2 S1 written',
    '51 S1 fire',
    '2 S1 ask',
    '2 S1 crash',
    '2 S2 ask',
    '2 S2 crash',
  ]);
  expect(await after('S1 written')).toEqual([
    '3 S2 deliver message',
    '201 S1 give-up',
    '51 S1 fire',
    '3 S1 ask',
    '3 S1 crash',
    '3 S2 ask',
    '3 S2 crash',
  ]);
  expect(await after('S2 deliver message')).toEqual([
    '4 S1 deliver reply',
    '201 S1 give-up',
    '51 S1 fire',
    '4 S1 ask',
    '4 S1 crash',
    '4 S2 ask',
    '4 S2 crash',
  ]);
  // A reply to a crashed incarnation can't be delivered.
  expect(await after('S1 crash')).toEqual(['5 S1 restart', '5 S2 ask', '5 S2 crash']);
  expect(stepwise.run.schedule.at(-1)).toEqual({ id: 6, at: 4, choice: { do: 'crash', node: 'S1' } });
});

test('messages can be dropped or duplicated, and a cut link delivers nothing until healed', async () => {
  const program: NodeProgram<object> = {
    fresh: () => ({ heard: 0 }),
    durable: [],
    step: (state, event, ctx) => {
      if (event.kind === 'client') for (const peer of ctx.peers) ctx.send(peer, { type: 'News' });
      if (event.kind === 'message') (state as { heard: number }).heard += 1;
    },
  };
  const stepwise = await StepwiseRun.begin({
    seed: 1,
    servers: ['S1', 'S2', 'S3'],
    start: {},
    open: openWith(program),
    checkers: [],
    requests: () => ['tell'],
  });
  /** Takes the first available step with this action and node. */
  const choose = async (...kind: readonly unknown[]): Promise<void> => {
    const step = [...stepwise.next(), ...stepwise.faults()].find(
      ({ step: { choice }, node }) => choice.do === kind[0] && node === kind[1],
    )?.step;
    expect(step, kind.join(' ')).toBeDefined();
    if (step) await stepwise.play([step]);
  };
  const inFlight = (): readonly string[] =>
    stepwise.next().flatMap(({ envelope }) => (envelope ? [`${envelope.from} to ${envelope.to}`] : []));
  const lastState = (): unknown => stepwise.run.trace.events.findLast((event) => event.kind === 'step')?.after;

  await choose('ask', 'S1');
  await choose('lose', 'S2');
  expect(inFlight()).toEqual(['S1 to S3']);
  await choose('deliver', 'S3');
  await choose('deliver', 'S3');
  expect(lastState()).toEqual({ heard: 2 });

  await choose('ask', 'S1');
  await choose('cut', 'S1');
  expect(inFlight()).toEqual([]);
  await choose('ask', 'S1');
  await choose('heal', 'S2');
  // The message in flight survived the cut. Those sent during the cut were dropped, and S1 is still cut off from S3.
  expect(inFlight()).toEqual(['S1 to S2']);
  const { trace, schedule } = stepwise.run;
  expect(trace.events.flatMap((event) => (event.kind === 'network' ? [`${event.what} to ${event.to}`] : []))).toEqual([
    'lost to S2',
    'cut to S2',
    'cut to S3',
  ]);
  const replayed = await replay({
    seed: 1,
    servers: ['S1', 'S2', 'S3'],
    start: {},
    open: openWith(program),
    checkers: [],
    schedule,
  });
  expect(replayed.trace.hash()).toBe(trace.hash());
});
