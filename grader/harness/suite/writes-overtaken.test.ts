import { expect, test } from 'vitest';
import { nodeOf, openWith } from '../../testing/harness/small-cluster.ts';
import type { ProtocolView } from '../cluster/scenario.ts';
import { runScenario } from '../cluster/simulation.ts';
import { writesOvertaken } from './writes-overtaken.ts';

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
