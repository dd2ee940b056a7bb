import { expect, test } from 'vitest';
import { nodeOf, openWith } from '../../testing/harness/small-cluster.ts';
import type { OpenNode } from './hosted-node.ts';
import type { LiveNode } from './live-node.ts';
import type { ObservedRun, Reactions } from './reactions.ts';
import type { ProtocolView, Scenario } from './scenario.ts';
import { hasFailed, runScenario, type Run } from './simulation.ts';

/** Every 100 ms, S1 counts a tick, saves it and sends it twice to S2. S2 counts what it receives. */
const ticker = nodeOf((state, event, ctx) => {
  if (event.kind === 'message') state['lost'] = Number(state['lost']) + 1;
  if (ctx.id !== 'S1' || (event.kind !== 'start' && event.kind !== 'timer')) return;
  ctx.setTimer('tick', 100);
  if (event.kind === 'start') return;
  state['kept'] = Number(state['kept']) + 1;
  void ctx.persist();
  for (const type of ['first', 'second']) ctx.send('S2', { type });
});

const protocol = { leader: () => 'S1' } as unknown as ProtocolView;
const rule = { id: 'TEST', name: 'A rule', source: 'this test' };

function simulate(reactions: Reactions, scenario: Partial<Scenario> = {}, open = openWith(ticker), seed = 1) {
  return runScenario({
    scenario: { name: 'test', servers: 2, reactions, ...scenario },
    seed,
    open,
    protocol,
    checkers: [],
  });
}

const sentTypes = ({ events }: Pick<ObservedRun, 'events'>) =>
  events.flatMap((event) =>
    event.kind === 'leave' && event.departure.kind === 'send' ? [event.departure.message.type] : [],
  );
const crashTimes = ({ trace }: Run) => trace.events.flatMap((event) => (event.kind === 'crash' ? [event.at] : []));

const crashAfterFirstSend: Reactions = function* (run) {
  yield { do: 'await', isReached: () => sentTypes(run).length > 0, withinMs: 1000 };
  yield { do: 'crash', node: 'S1' };
  yield { do: 'wait', ms: run.random.between(10, 500) };
  yield { do: 'restart', node: 'S1' };
  yield { do: 'wait', ms: 50 };
};

test('await stops at the event that meets its condition', async () => {
  const seen: unknown[] = [];
  await simulate(function* (run) {
    yield { do: 'await', isReached: () => run.state('S1')?.['kept'] === 3, withinMs: 1000 };
    seen.push(run.now(), run.disk('S1')['kept']);
    yield { do: 'crash', node: 'S1' };
    seen.push(run.state('S1'));
  });
  expect(seen).toEqual([300, 2, undefined]);
});

test('await continues without a failure when its time is over', async () => {
  const result = await simulate(function* () {
    yield { do: 'await', isReached: () => false, withinMs: 250 };
    yield { do: 'crash', node: 'S1' };
  });
  expect([hasFailed(result), crashTimes(result)]).toEqual([false, [250]]);
});

test('fail ends the run with its rule, before later reactions and timed faults', async () => {
  const result = await simulate(
    function* () {
      yield { do: 'fail', rule, summary: 'S1 is late', nodes: ['S1'] };
      yield { do: 'crash', node: 'S1' };
    },
    { faults: { kinds: ['crash'], episodes: 3, forMs: 1000 } },
  );
  expect(result.broken).toMatchObject({ rule, violation: { summary: 'S1 is late' } });
  expect([crashTimes(result), sentTypes(result.trace)]).toEqual([[], []]);
});

test('stabilize ends the loss of messages', async () => {
  const received: unknown[] = [];
  await simulate(
    function* (run) {
      yield { do: 'wait', ms: 250 };
      received.push(run.state('S2')?.['lost']);
      yield { do: 'stabilize' };
      yield { do: 'wait', ms: 200 };
      received.push(run.state('S2')?.['lost']);
    },
    { network: { loss: 1 } },
  );
  expect(received).toEqual([0, 4]);
});

test('held duplicates arrive a second time when they are released', async () => {
  const received: unknown[] = [];
  await simulate(function* (run) {
    yield { do: 'hold', from: 'S1', to: 'S2', duplicates: true };
    yield { do: 'wait', ms: 150 };
    received.push(run.state('S2')?.['lost']);
    yield { do: 'release', order: 'oldest-first' };
    yield { do: 'wait', ms: 20 };
    received.push(run.state('S2')?.['lost']);
  });
  expect(received).toEqual([2, 4]);
});

test('the trace depends on the seed, but not on whether the host is asynchronous', async () => {
  const openAsync: OpenNode = (init) => {
    const node = openWith(ticker)(init) as LiveNode;
    const { born, durable } = node;
    return Promise.resolve({ born, durable, step: (input) => node.stepAsync(input), close: () => node.close() });
  };
  const hashOf = async (open: OpenNode, seed: number) =>
    (await simulate(crashAfterFirstSend, {}, open, seed)).trace.hash();
  const hash = await hashOf(openWith(ticker), 1);
  expect(await hashOf(openAsync, 1)).toBe(hash);
  expect(await hashOf(openWith(ticker), 2)).not.toBe(hash);
});

test.each([10, 3000])('timed faults keep their times beside reactions that last %i ms', async (ms) => {
  const faults = { kinds: ['crash'], episodes: 3, forMs: 2000 } as const;
  const timed = crashTimes(await simulate(() => [], { servers: 3, faults }));
  const reactions: Reactions = () => [
    { do: 'wait', ms },
    { do: 'note', text: 'done' },
  ];
  const result = await simulate(reactions, { servers: 3, faults });
  expect(timed).not.toEqual([]);
  expect(crashTimes(result)).toEqual(timed);
  expect(result.trace.events).toContainEqual(expect.objectContaining({ kind: 'note', at: ms }));
});

test.each([
  { message: 'cancel', count: 0 },
  { message: 'keep', count: 1 },
])('a timer that expires in a pause fires $count times after an earlier "$message"', async ({ message, count }) => {
  const cancelling = nodeOf((state, event, ctx) => {
    if (event.kind === 'start') ctx.setTimer('tick', 100);
    if (event.kind === 'client' && message === 'cancel') ctx.cancelTimer('tick');
    if (event.kind === 'timer') state['kept'] = 1;
  });
  let fired: unknown;
  const reactions: Reactions = function* (run) {
    yield { do: 'pause', node: 'S1' };
    yield { do: 'ask', node: 'S1', message };
    yield { do: 'wait', ms: 200 };
    yield { do: 'resume', node: 'S1' };
    fired = run.state('S1')?.['kept'];
  };
  await runScenario({
    scenario: { name: 'test', servers: 1, reactions },
    seed: 1,
    open: openWith(cancelling),
    protocol,
    checkers: [],
  });
  expect(fired).toBe(count);
});
