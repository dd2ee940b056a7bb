import { describe, expect, test } from 'vitest';
import { TraceBuilder } from '../../../testing/harness/trace-builder.ts';
import { logOf } from '../script.ts';
import { leaderAppendOnly } from './leader-append-only.ts';

// The tests share entry objects, because real traces preserve the identity of unchanged entries.
const log = logOf(1, 1, 2, 2);
const leading = (): TraceBuilder => new TraceBuilder({ S1: { log, currentTerm: 2, role: 'leader' } });

describe('Leader Append-Only (Raft §5.3, Fig. 3)', () => {
  test('reports a leader that deletes entries', () => {
    const violation = leading()
      .step('S1', { log: log.slice(0, 2) })
      .violation(leaderAppendOnly);
    expect(violation).toMatchObject({
      summary: 'S1, leader of term 2, changed or deleted entry 3 of its own log',
      nodes: ['S1'],
    });
  });

  test('reports a leader that replaces an entry without changing the log length', () => {
    const violation = leading()
      .step('S1', { log: [...log.slice(0, 3), ...logOf(3)] })
      .violation(leaderAppendOnly);
    expect(violation?.summary).toContain('changed or deleted entry 4');
  });

  test('allows a leader to append', () => {
    expect(
      leading()
        .step('S1', { log: [...log, ...logOf(2)] })
        .violation(leaderAppendOnly),
    ).toBeUndefined();
  });

  test('allows truncation by a follower, or by a leader as it steps down', () => {
    const follower = new TraceBuilder({ S1: { log, currentTerm: 2 } }).step('S1', { log: log.slice(0, 2) });
    expect(follower.violation(leaderAppendOnly)).toBeUndefined();
    const stepsDown = leading().step('S1', { currentTerm: 3, role: 'follower', log: log.slice(0, 2) });
    expect(stepsDown.violation(leaderAppendOnly)).toBeUndefined();
  });

  test('allows a leader to compact its log (Raft §7)', () => {
    const snapshot = { lastIncludedIndex: 3, lastIncludedTerm: 2, data: null };
    expect(
      leading()
        .step('S1', { log: log.slice(3), lastDiscardedIndex: 3, snapshot })
        .violation(leaderAppendOnly),
    ).toBeUndefined();
  });
});
