import { describe, expect, test } from 'vitest';
import { HandMade } from '../../../testing/harness/hand-made.ts';
import { definite } from './definite.ts';

const write = { type: 'write', key: 'x', value: 1, clientId: 'C1', seq: 4 };
const entry = { term: 2, command: { op: 'put', key: 'x', value: 1, clientId: 'C1', seq: 4 } };
const error = (code: number) => ({ type: 'error', code });
const arrival = (from: string, message = write) => ({ event: { kind: 'message', from, message } }) as const;

/** C1 has asked S2, which has handed the write on to S1. */
const handedOn = () => new HandMade({ S1: {}, S2: {} }).step('S2', {}, arrival('C1')).step('S1', {}, arrival('S2'));

describe('a definite error says that the request never takes effect', () => {
  test('so it may not be given before the write is executed, nor after', () => {
    expect(handedOn().reply('S2', 'C1', write, error(11)).apply('S1', 7, entry).violation(definite)).toMatchObject({
      summary: 'S2 tells C1 that its request has not happened and never will, and S1 executes it as entry 7',
      got: 'error 11',
      nodes: ['S2', 'S1', 'C1'],
    });
    expect(handedOn().apply('S1', 7, entry).reply('S2', 'C1', write, error(14)).violation(definite)?.got).toBe(
      'error 14',
    );
  });

  test.each([0, 13, 1000])('error %i promises nothing', (code) => {
    expect(handedOn().reply('S2', 'C1', write, error(code)).apply('S1', 7, entry).violation(definite)).toBeUndefined();
  });

  test('it speaks of one attempt: another one may take effect', () => {
    const twice = handedOn().step('S2', {}, arrival('C1')).reply('S2', 'C1', write, error(11)).apply('S1', 7, entry);
    expect(twice.violation(definite)).toBeUndefined();
    expect(twice.reply('S2', 'C1', write, error(11)).violation(definite)).toBeDefined();
  });

  test('what a server hears from another one is not what the client hears', () => {
    expect(handedOn().reply('S1', 'S2', write, error(11)).apply('S1', 7, entry).violation(definite)).toBeUndefined();
  });

  test('an entry that the machine refuses has no effect, and nor has a read', () => {
    expect(
      handedOn()
        .reply('S2', 'C1', write, error(11))
        .apply('S1', 7, entry, { ok: false, error: 'another value' })
        .violation(definite),
    ).toBeUndefined();
    const read = { ...write, type: 'read' };
    expect(
      new HandMade({ S1: {} })
        .step('S1', {}, arrival('C1', read))
        .reply('S1', 'C1', read, error(11))
        .apply('S1', 7, entry)
        .violation(definite),
    ).toBeUndefined();
  });
});
