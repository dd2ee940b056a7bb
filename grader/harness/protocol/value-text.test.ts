import { expect, test } from 'vitest';
import '../../protocols/index.ts';
import { simulatedSigner } from '../signing/simulated-crypto.ts';
import { comparableValue, valueText } from './value-text.ts';

const { sign } = simulatedSigner('S2');
const prevote = { type: 'prevote', height: 1, round: 0, id: null };

test.each<[unknown, string]>([
  [{ op: 'put', key: 'x', value: 'b', clientId: 'c2', seq: 1 }, 'put x b (c2, request 1)'],
  [{ op: 'cas', key: '', expected: '1', value: 'a b' }, 'cas "" "1"→"a b"'],
  [{ op: 'put', key: 'x' }, '{op: "put", key: "x"}'],
  [{ op: 'get', key: 'x', seq: 1 }, '{op: "get", key: "x", seq: 1}'],
  [[sign(prevote)], '[prevote(height 1, round 0: nil) by S2]'],
  [sign({ ...prevote, count: 2 }), '{type: "prevote", height: 1, round: 0, id: null, count: 2} by S2'],
  [{ type: 'hello', signer: 'S2', signature: 'me' }, '{type: "hello", signer: "S2", signature: "me"}'],
])('uses a short form for %j only if it hides nothing', (value, text) => {
  expect(valueText(value)).toBe(text);
});

test('a comparable value has the same notation, whatever the order of its fields', () => {
  expect(comparableValue({ v: '1', n: { id: 'S2', round: 1 }, 10: 0, 9: 0 })).toBe('{9: 0, 10: 0, n: 1.S2, v: "1"}');
});
