import { describe, expect, test } from 'vitest';
import { TraceBuilder } from '../../../testing/harness/trace-builder.ts';
import { logOf } from '../script.ts';
import { commitMonotonic } from './commit-monotonic.ts';

const initial = { S1: { log: logOf(1, 1), commitIndex: 2 } };

describe('commitIndex increases monotonically (Raft Fig. 2, volatile state)', () => {
  test('reports a decrease', () => {
    const violation = new TraceBuilder(initial).step('S1', { commitIndex: 1 }).violation(commitMonotonic);
    expect(violation).toMatchObject({ summary: 'S1 lowered its commitIndex', got: 'commitIndex 2 → 1', nodes: ['S1'] });
  });

  test('reports a decrease during a role change', () => {
    expect(
      new TraceBuilder(initial)
        .step('S1', { commitIndex: 0, role: 'leader', currentTerm: 2 })
        .violation(commitMonotonic),
    ).toBeDefined();
  });

  test('allows a reset to 0 on restart', () => {
    const trace = new TraceBuilder(initial)
      .crashAndRestart('S1')
      .step('S1', { role: 'follower', own: { x: 1 } })
      .step('S1', { commitIndex: 1 });
    expect(trace.violation(commitMonotonic)).toBeUndefined();
  });

  test('tracks each server separately', () => {
    const trace = new TraceBuilder({ ...initial, S2: {} })
      .step('S1', { commitIndex: 2 })
      .step('S2', { commitIndex: 0, own: { x: 1 } });
    expect(trace.violation(commitMonotonic)).toBeUndefined();
  });
});
