import { describe, expect, test } from 'vitest';
import {
  accept,
  accepted,
  ballot,
  paxosTraceBuilder,
  acceptedState,
  prepare,
  promise,
} from '../../../testing/harness/paxos-trace-builder.ts';
import type { Ballot } from '../state.ts';
import { promiseKept } from './promise-kept.ts';

const [ballot1, ballot2] = [ballot(1), ballot(2)];

/** A trace in which S1 has persisted and sent a promise for `n`. */
const afterPromise = (n: Ballot) =>
  paxosTraceBuilder().stepAndPersist('S1', { promised: n }).reply('S1', 'C1', prepare(n), promise(n));

describe('A promise is kept (Paxos Made Simple §2.2, P1a)', () => {
  test('reports a promise on disk that is lower than one already sent, in every ballot format', () => {
    expect(afterPromise(ballot2).stepAndPersist('S1', { promised: ballot1 }).violation(promiseKept)).toMatchObject({
      summary: 'S1 has promised or accepted ballot 2.C1, but the promise on its disk is lower: 1.C1',
      nodes: ['S1'],
    });
    expect(afterPromise(203).stepAndPersist('S1', { promised: 102 }).violation(promiseKept)).toBeDefined();
    expect(
      afterPromise([10, 'C1'])
        .stepAndPersist('S1', { promised: [9, 'C2'] })
        .violation(promiseKept),
    ).toBeDefined();
  });

  test('reports accepting below a promise, including one made before a restart', () => {
    expect(
      afterPromise(ballot2).stepAndPersist('S1', { acceptedN: ballot1, acceptedV: 'a' }).violation(promiseKept)
        ?.summary,
    ).toBe('S1 accepts ballot 1.C1, though it has promised ballot 2.C1');
    const forgotten = paxosTraceBuilder()
      .reply('S1', 'C1', prepare(ballot2), promise(ballot2))
      .crashAndRestart('S1')
      .stepAndPersist('S1', acceptedState(ballot1));
    expect(forgotten.violation(promiseKept)).toBeDefined();
  });

  test('reports accepting below an earlier acceptance', () => {
    const trace = paxosTraceBuilder()
      .stepAndPersist('S1', { acceptedN: ballot2, acceptedV: 'b', promised: ballot2 })
      .reply('S1', 'C1', accept(ballot2, 'b'), accepted(ballot2, 'b'))
      .stepAndPersist('S1', { acceptedN: ballot1, acceptedV: 'a' });
    expect(trace.violation(promiseKept)).toBeDefined();
  });

  test('allows the reply to an earlier acceptance to follow a higher promise', () => {
    const trace = paxosTraceBuilder()
      .stepAndPersist('S1', acceptedState(ballot1))
      .stepAndPersist('S1', { promised: ballot2 })
      .reply('S1', 'C2', prepare(ballot2), promise(ballot2, ballot1, 'a'))
      .reply('S1', 'C1', accept(ballot1), accepted(ballot1))
      .written('S1');
    expect(trace.violation(promiseKept)).toBeUndefined();
  });

  test('allows equal and higher ballots, a lower promise that leaves the disk unchanged, and any proposer write', () => {
    const trace = afterPromise(ballot1)
      .stepAndPersist('S1', { promised: ballot2 })
      .reply('S1', 'C1', prepare(ballot2), promise(ballot2))
      .reply('S1', 'C1', prepare(ballot2), promise(ballot2))
      .reply('S1', 'C1', prepare(ballot1), promise(ballot1))
      .stepAndPersist('S1', acceptedState(ballot2))
      .stepAndPersist('C1', { lastBallot: ballot2 })
      .stepAndPersist('C1', { lastBallot: ballot1 });
    expect(trace.violation(promiseKept)).toBeUndefined();
  });
});
