import { expect, test } from 'vitest';
import { TraceBuilder } from '../../../testing/harness/trace-builder.ts';
import { randomTimeouts } from './random-timeouts.ts';

test.each([
  [8, 'election', 'RANDOM-TIMEOUT'],
  [7, 'election', undefined],
  [8, 'heartbeat', undefined],
])('%i simultaneous %s timers violate %s', (count, name, rule) => {
  const trace = new TraceBuilder({});
  for (let i = 1; i <= count; i++) trace.step(`S${i}`, {}, { event: { kind: 'timer', name } });
  expect(trace.violation(randomTimeouts) && randomTimeouts.id).toBe(rule);
});
