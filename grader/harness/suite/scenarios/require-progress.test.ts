import { expect, test } from 'vitest';
import { nodeOf, openWith } from '../../../testing/harness/small-cluster.ts';
import type { ProtocolView } from '../../cluster/scenario.ts';
import { runScenario } from '../../cluster/simulation.ts';
import { requireProgress } from './require-progress.ts';

/** Counts once in 100 ms, up to `last`. */
const counterUpTo = (last: number) =>
  nodeOf((state, event, ctx) => {
    if (event.kind === 'timer') state['kept'] = Math.min(last, Number(state['kept']) + 1);
    ctx.setTimer('tick', 100);
  });

test.each([
  { outcome: "reaches its goal long after one stall's time", last: 50, goal: 50, isReached: true },
  { outcome: 'fails if it stalls', last: 49, goal: 50, summary: 'stalled' },
  { outcome: 'passes if it is merely long', last: Infinity, goal: 1e9, isReached: false },
])('a run $outcome', async ({ last, goal, isReached, summary }) => {
  let result: boolean | undefined;
  const { broken, exceeded } = await runScenario({
    seed: 1,
    open: openWith(counterUpTo(last)),
    protocol: {} as ProtocolView,
    checkers: [],
    scenario: {
      name: 'test',
      servers: 1,
      *reactions(run) {
        result = yield* requireProgress(run, {
          rule: { id: 'TEST', name: 'A rule', source: 'this test' },
          countMissing: () => goal - Number(run.state('S1')?.['kept']),
          stallMs: 150,
          describeStall: () => ({ summary: 'stalled', nodes: ['S1'] }),
        });
      },
    },
  });
  expect([result, broken?.violation.summary, exceeded]).toEqual([isReached, summary, undefined]);
});
