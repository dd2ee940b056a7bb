import { expect, test } from 'vitest';
import type { Run } from '../harness/cluster/simulation.ts';
import type { NodeEvent } from '../harness/node/node.ts';
import type { TraceEvent } from '../harness/trace/events.ts';
import { findFaultyEvent, numberInFailedRun } from './faulty-event.ts';

const start = { kind: 'start' } as const;
const heartbeat = { kind: 'timer', name: 'heartbeat' } as const;

function step(at: number, node: string, event: NodeEvent): TraceEvent {
  return { kind: 'step', at, node, event, before: {}, after: {}, changed: [], output: [] };
}

const runOf = (events: readonly TraceEvent[], error?: object) => ({ trace: { events }, error }) as unknown as Run;

const events = [
  step(0, 'S1', start),
  step(10, 'S1', heartbeat),
  step(15, 'S2', heartbeat),
  step(16, 'S1', { kind: 'durable' } as NodeEvent),
  step(20, 'S1', heartbeat),
  step(20, 'S1', heartbeat),
  { kind: 'crash', at: 30, node: 'S1', unsent: 0, disk: {} },
  { kind: 'restart', at: 40, node: 'S1', state: {} } as TraceEvent,
  step(40, 'S1', start),
] as const;
const failed = runOf(events);

test('numbers events that read alike, and counts writes and starts as the preceding event of their node', () => {
  const numbers = [1, 2, 3, 4, 5, 6].map((stepNumber) => numberInFailedRun(failed, failed, 'S1', stepNumber));
  expect(numbers).toEqual([undefined, 1, 1, 3, 4, 6]);
});

test('finds the event although the trial has skipped others, and gives up if the match is ambiguous', () => {
  const trial = runOf([step(0, 'S1', start), step(20, 'S1', heartbeat), step(25, 'S1', heartbeat)]);
  expect(numberInFailedRun(failed, trial, 'S1', 2)).toBe(3);
  expect(numberInFailedRun(failed, trial, 'S1', 3)).toBeUndefined();
});

test("prefers the event that threw to the cause's event", () => {
  const cause = { function: 'f', node: 'S1', eventNumber: 3 };
  expect(findFaultyEvent(cause, failed)).toBe(3);
  const threw = runOf(events, { node: 'S2', event: heartbeat });
  expect(findFaultyEvent(cause, threw)).toBe(7);
});
