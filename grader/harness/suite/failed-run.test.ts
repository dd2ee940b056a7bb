import { expect, test } from 'vitest';
import { decode } from '../kernel/codec.ts';
import type { TraceEvent } from '../trace/events.ts';
import { encodeTraceTail } from './failed-run.ts';

function runWithStatesOf(length: number): TraceEvent[] {
  const state = { data: 'x'.repeat(length) };
  const step = { kind: 'step', at: 0, node: 'S1', before: state, after: state, changed: [], output: [] } as const;
  return [
    { kind: 'begin', at: 0, states: {}, disks: {} },
    ...Array.from({ length: 1000 }, () => ({ ...step, event: { kind: 'timer', name: 'heartbeat' } as const })),
  ];
}

test('keeps fewer events of a run with large states, so that its failure can still be reported', () => {
  expect(decode(encodeTraceTail(runWithStatesOf(10)))).toHaveLength(601);
  const large = encodeTraceTail(runWithStatesOf(30_000));
  expect(JSON.stringify(large).length).toBeLessThan(4_000_000);
  expect((decode(large) as TraceEvent[]).length).toBeGreaterThan(30);
});

test('a smaller limit shortens only a trace that is incomplete anyway', () => {
  const long = runWithStatesOf(1000);
  expect(JSON.stringify(encodeTraceTail(long, 100_000)).length).toBeLessThan(110_000);
  expect(decode(encodeTraceTail(long.slice(0, 500), 100_000))).toHaveLength(500);
});
