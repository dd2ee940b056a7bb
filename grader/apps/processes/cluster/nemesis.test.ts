import { beforeEach, expect, test } from 'vitest';
import { stubPlatform } from '../../../testing/stub-platform.ts';
import { describeFault, planFaults } from './nemesis.ts';

const servers = ['n1', 'n2', 'n3', 'n4', 'n5'];
beforeEach(() => stubPlatform({ hasProcessGroups: true }));

test('the plan is determined by the seed', () => {
  expect(planFaults(7, servers, 20_000)).toEqual(planFaults(7, servers, 20_000));
  expect(planFaults(7, servers, 20_000)).not.toEqual(planFaults(8, servers, 20_000));
});

test('plans cover every supported action, start quietly and end healed', () => {
  const plans = Array.from({ length: 20 }, (_, seed) => planFaults(seed, servers, 20_000));
  const kinds = new Set(plans.flat().map(({ action }) => action.do));
  expect([...kinds].sort()).toEqual(['crash', 'cut', 'heal', 'isolate', 'pause', 'restart', 'resume']);
  for (const plan of plans) {
    expect(Math.min(...plan.map(({ atMs }) => atMs))).toBeGreaterThanOrEqual(1000);
    expect(plan.at(-1)).toEqual({ atMs: 20_000, action: { do: 'heal' } });
  }
});

test('plans no partitions for a single server', () => {
  const kinds = Array.from({ length: 20 }, (_, seed) => planFaults(seed, ['n1'], 20_000))
    .flat()
    .map(({ action }) => action.do);
  expect(new Set(kinds)).toEqual(new Set(['crash', 'restart', 'pause', 'resume', 'heal']));
});

test('plans no faults for a very short run', () => {
  expect(planFaults(1, servers, 1000)).toEqual([]);
});

test('describes faults in words', () => {
  expect(describeFault({ do: 'isolate', node: 'leader', way: 'out' })).toBe(
    'the presumed leader is cut off (outgoing messages)',
  );
  expect(describeFault({ do: 'restart', node: 'n2' })).toBe('n2 restarts');
  expect(describeFault({ do: 'cut', links: [['n1', 'n2']] })).toBe('cut: n1→n2');
});

test('without process groups, a plan has no pauses and keeps its other faults', () => {
  const full = planFaults(7, servers, 200_000);
  stubPlatform({ hasProcessGroups: false });
  const reduced = planFaults(7, servers, 200_000);
  expect(reduced.length).toBeLessThan(full.length);
  expect(reduced).toEqual(full.filter(({ action }) => !/pause|resume/.test(action.do)));
});
