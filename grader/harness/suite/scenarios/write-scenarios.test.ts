import { expect, test } from 'vitest';
import { nodeOf, openWith } from '../../../testing/harness/small-cluster.ts';
import type { ProtocolView, Scenario } from '../../cluster/scenario.ts';
import { runScenario, type Run } from '../../cluster/simulation.ts';
import { instantDisk } from '../../disk/disk.ts';
import { crashesAfterWrites, writesOvertaken } from './write-scenarios.ts';

/** When its timer fires, S1 counts twice. It saves each count, and sends it to S2. */
const counter = nodeOf((state, event, ctx) => {
  if (event.kind === 'start' && ctx.id === 'S1') ctx.setTimer('tick', 100);
  if (event.kind !== 'timer') return;
  for (const type of ['first', 'second']) {
    state['kept'] = Number(state['kept']) + 1;
    void ctx.persist();
    ctx.send('S2', { type });
  }
});

const rule = { id: 'TEST', name: 'A rule', source: 'this test' };
const base = { name: 'test', servers: 2, disk: instantDisk };

const run = (scenario: Scenario): Promise<Run> =>
  runScenario({ scenario, seed: 1, open: openWith(counter), protocol: {} as ProtocolView, checkers: [] });

const untilKept = (count: number, withinMs: number) =>
  ({ do: 'until', all: [{ node: 'S1', field: 'kept', is: count }], withinMs, otherwise: 'late', rule }) as const;

test.each<[string, Partial<Scenario>]>([
  ['a wait', { script: [{ do: 'wait', ms: 150 }] }],
  ['an until', { script: [untilKept(2, 150), { do: 'wait', ms: 10 }] }],
  ['an await', { reactions: () => [{ do: 'await', isReached: () => false, withinMs: 150 }] }],
])('each write during %s is the last, with and without the effects that wait for it', async (_name, steps) => {
  const scenario = { ...base, ...steps };
  const seen: unknown[] = [];
  const scenarios = crashesAfterWrites(scenario, [(await run(scenario)).trace.events], {
    node: 'S1',
    recovery: (observed) => {
      const sent = observed.events.filter((event) => event.kind === 'leave' && event.departure.kind === 'send');
      seen.push({ kept: observed.state('S1')?.['kept'], sent: sent.length });
      return [];
    },
  });
  for (const one of scenarios) expect((await run(one)).broken).toBeUndefined();
  expect(seen).toEqual([
    { kept: 1, sent: 1 },
    { kept: 1, sent: 0 },
    { kept: 2, sent: 2 },
    { kept: 2, sent: 1 },
  ]);
});

test('a requirement fails only before the crash', async () => {
  const { trace } = await run({ ...base, script: [{ do: 'wait', ms: 150 }] });
  const brokenWithin = async (ms: number) => {
    const [first = expect.fail()] = crashesAfterWrites({ ...base, script: [untilKept(9, ms)] }, [trace.events], {
      node: 'S1',
    });
    return (await run(first)).broken?.rule;
  };
  expect([await brokenWithin(50), await brokenWithin(150)]).toEqual([rule, undefined]);
});

test.each([
  ['election', 'S1'],
  ['retry', 'C1'],
] as const)('fires the %s timer early only at %s, the node that set it', async (timer, setter) => {
  const fired: string[] = [];
  const open = openWith(
    nodeOf((_state, event, ctx) => {
      if (event.kind === 'start' && ctx.id === setter) ctx.setTimer(timer, 60_000);
      if (event.kind === 'timer') fired.push(`${ctx.id} ${event.name}`);
    }),
  );
  const protocol = { leader: () => undefined } as unknown as ProtocolView;
  for (const scenario of writesOvertaken(timer, String).slice(0, 1))
    await runScenario({ scenario, seed: 1, open, protocol, checkers: [] });
  expect(fired).toEqual([`${setter} ${timer}`]);
});
