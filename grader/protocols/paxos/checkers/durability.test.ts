import { describe, expect, test } from 'vitest';
import {
  accept,
  accepted,
  ballot,
  paxosTraceBuilder,
  acceptedState,
  nack,
  prepare,
  promise,
} from '../../../testing/harness/paxos-trace-builder.ts';
import { paxosDurability } from './durability.ts';

const [ballot1, ballot2] = [ballot(1), ballot(2)];

describe('Promises and acceptances are on disk before the reply is sent (Paxos Made Simple §2.5)', () => {
  test('reports a promise that is only in memory', () => {
    const trace = paxosTraceBuilder()
      .step('S1', { promised: ballot2 })
      .reply('S1', 'C1', prepare(ballot2), promise(ballot2));
    expect(trace.violation(paxosDurability)).toMatchObject({
      summary: 'S1 replied to C1 before it had persisted a promise for ballot 2.C1; a crash now would lose that state',
      got: "S1's disk holds promised none",
    });
    expect(
      paxosTraceBuilder({ S1: { promised: ballot1 } })
        .reply('S1', 'C1', prepare(ballot2), promise(ballot2))
        .violation(paxosDurability),
    ).toBeDefined();
  });

  test('reports an acceptance that is only in memory or differs from the disk', () => {
    const unwritten = paxosTraceBuilder()
      .stepAndPersist('S1', { promised: ballot2 })
      .step('S1', acceptedState(ballot2))
      .reply('S1', 'C1', accept(ballot2), accepted(ballot2));
    expect(unwritten.violation(paxosDurability)?.summary).toContain('its acceptance of "a" under ballot 2.C1;');
    expect(
      paxosTraceBuilder()
        .stepAndPersist('S1', acceptedState(ballot2, 'b'))
        .reply('S1', 'C1', accept(ballot2), accepted(ballot2))
        .violation(paxosDurability)?.got,
    ).toBe(`S1's disk holds acceptedN 2.C1, acceptedV "b"`);
  });

  test('states the required order if the write came before the change', () => {
    const trace = paxosTraceBuilder()
      .stepAndPersist('S1', { promised: ballot2 })
      .step('S1', acceptedState(ballot2))
      .reply('S1', 'C1', accept(ballot2), accepted(ballot2));
    expect(trace.violation(paxosDurability)).toMatchObject({
      got: "S1's disk holds no acceptance",
      expected: 'first the change, then ctx.persist(), then the reply',
    });
  });

  test('allows replies at or below the ballot on disk, nacks and empty replies', () => {
    const trace = paxosTraceBuilder()
      .stepAndPersist('S1', { promised: ballot1 })
      .reply('S1', 'C1', prepare(ballot1), promise(ballot1))
      .stepAndPersist('S1', acceptedState(ballot2))
      .reply('S1', 'C1', prepare(ballot1), promise(ballot1))
      .reply('S1', 'C1', accept(ballot2), accepted(ballot2))
      .reply('S1', 'C1', accept(ballot1, 'x'), accepted(ballot1, 'x'))
      .reply('S2', 'C1', prepare(ballot2), nack(ballot2, ballot(3)))
      .reply('S2', 'C1', prepare(ballot2), null);
    expect(trace.violation(paxosDurability)).toBeUndefined();
  });
});
