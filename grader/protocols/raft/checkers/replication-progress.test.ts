import { expect, test, describe } from 'vitest';
import { TraceBuilder } from '../../../testing/harness/trace-builder.ts';
import { logOf } from '../script.ts';
import { matchMonotonic, replicationProgress } from './replication-progress.ts';

const leader = () =>
  new TraceBuilder({ S1: { role: 'leader', currentTerm: 2, matchIndex: { S2: 5 }, nextIndex: { S2: 6 } }, S2: {} });

test('allows matchIndex to decrease only in a new term', () => {
  expect(
    leader()
      .step('S1', { matchIndex: { S2: 4 } })
      .violation(matchMonotonic)?.got,
  ).toBe('matchIndex[S2] 5 → 4');
  expect(
    leader()
      .step('S1', { currentTerm: 4, matchIndex: { S2: 0 } })
      .violation(matchMonotonic),
  ).toBeUndefined();
});

test('allows nextIndex to lag behind matchIndex', () => {
  expect(
    leader()
      .step('S1', { matchIndex: { S2: 9 } })
      .violation(matchMonotonic),
  ).toBeUndefined();
});

/** S1 leads term 2 and knows that S2 holds two entries. */
const leading = (): TraceBuilder =>
  new TraceBuilder({
    S1: { log: logOf(1, 1, 2), currentTerm: 2, role: 'leader', matchIndex: { S2: 2 }, nextIndex: { S2: 3 } },
    S2: {},
  });

describe('a leader does not lose replication progress (Raft Fig. 2)', () => {
  test('reports a matchIndex that decreases within a term', () => {
    expect(
      leading()
        .step('S1', { matchIndex: { S2: 1 } })
        .violation(replicationProgress),
    ).toMatchObject({
      got: 'matchIndex[S2] 2 → 1',
      expected: '2 or more while it leads term 2',
      nodes: ['S1', 'S2'],
    });
  });

  test('reports a nextIndex at or below matchIndex, or below 1', () => {
    expect(
      leading()
        .step('S1', { nextIndex: { S2: 2 } })
        .violation(replicationProgress)?.got,
    ).toBe('nextIndex[S2] 2, matchIndex[S2] 2');
    expect(
      leading()
        .step('S1', { matchIndex: { S2: 3 } })
        .violation(replicationProgress),
    ).toBeDefined();
    const nothingMatched = new TraceBuilder({
      S1: { currentTerm: 2, role: 'leader', matchIndex: { S2: 0 }, nextIndex: { S2: 1 } },
      S2: {},
    });
    expect(nothingMatched.step('S1', { nextIndex: { S2: 0 } }).violation(replicationProgress)?.summary).toBe(
      "S1 lowered nextIndex[S2] below 1, but the log's first entry is entry 1",
    );
  });

  test('allows nextIndex to move freely above matchIndex', () => {
    const trace = leading()
      .step('S1', { nextIndex: { S2: 4 } })
      .step('S1', { nextIndex: { S2: 3 } })
      .step('S1', { matchIndex: { S2: 3 }, nextIndex: { S2: 4 } });
    expect(trace.violation(replicationProgress)).toBeUndefined();
  });

  test('allows a reset in a new term, and ignores followers', () => {
    const newTerm = leading().step('S1', { currentTerm: 4, matchIndex: { S2: 0 }, nextIndex: { S2: 1 } });
    expect(newTerm.violation(replicationProgress)).toBeUndefined();
    const follower = leading()
      .step('S1', { role: 'follower' })
      .step('S1', { matchIndex: {}, nextIndex: { S2: 0 } });
    expect(follower.violation(replicationProgress)).toBeUndefined();
  });
});
