import { describe, expect, test } from 'vitest';
import { TraceBuilder } from '../../../testing/harness/trace-builder.ts';
import { definiteErrors } from './client-outcomes.ts';

const write = { type: 'write', key: 'x', value: 1, clientId: 'C1', seq: 4 };
const entry = { term: 2, command: { op: 'put', key: 'x', value: 1, clientId: 'C1', seq: 4 } };
const error = (code: number) => ({ type: 'error', code });
const arrival = (from: string, message = write) => ({ event: { kind: 'message', from, message } }) as const;

/** A trace in which S2 has forwarded C1's write to S1. */
const forwarded = () =>
  new TraceBuilder({ S1: {}, S2: {} }).step('S2', {}, arrival('C1')).step('S1', {}, arrival('S2'));

describe('a definite error means that the request never takes effect', () => {
  test('reports a definite error sent before or after the write is executed', () => {
    expect(
      forwarded().reply('S2', 'C1', write, error(11)).apply('S1', 7, entry).violation(definiteErrors),
    ).toMatchObject({
      summary: 'S2 tells C1 that its request definitely failed, but S1 executes that request as entry 7',
      got: 'error 11',
      nodes: ['S2', 'S1', 'C1'],
    });
    expect(forwarded().apply('S1', 7, entry).reply('S2', 'C1', write, error(14)).violation(definiteErrors)?.got).toBe(
      'error 14',
    );
  });

  test.each([0, 13, 1000])('allows the indefinite error %i', (code) => {
    expect(
      forwarded().reply('S2', 'C1', write, error(code)).apply('S1', 7, entry).violation(definiteErrors),
    ).toBeUndefined();
  });

  test('allows execution while another attempt has not been rejected', () => {
    const twice = forwarded().step('S2', {}, arrival('C1')).reply('S2', 'C1', write, error(11)).apply('S1', 7, entry);
    expect(twice.violation(definiteErrors)).toBeUndefined();
    expect(twice.reply('S2', 'C1', write, error(11)).violation(definiteErrors)).toBeDefined();
  });

  test('ignores errors sent between servers', () => {
    expect(
      forwarded().reply('S1', 'S2', write, error(11)).apply('S1', 7, entry).violation(definiteErrors),
    ).toBeUndefined();
  });

  test('ignores failed commands and reads', () => {
    expect(
      forwarded()
        .reply('S2', 'C1', write, error(11))
        .apply('S1', 7, entry, { ok: false, error: 'another value' })
        .violation(definiteErrors),
    ).toBeUndefined();
    const read = { ...write, type: 'read' };
    expect(
      new TraceBuilder({ S1: {} })
        .step('S1', {}, arrival('C1', read))
        .reply('S1', 'C1', read, error(11))
        .apply('S1', 7, entry)
        .violation(definiteErrors),
    ).toBeUndefined();
  });
});
