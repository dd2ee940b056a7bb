import '../../../../protocols/index.ts';
import { expect, test } from 'vitest';
import { short } from '../../../../harness/kernel/abridged-text.ts';
import { canonicalText } from '../../../../harness/kernel/plain.ts';
import { readableText } from '../../../../explain/transcript/quoted-values.ts';
import { describeDifference } from './difference.ts';

test.each<[unknown, string]>([
  [{ n: { id: 'C2', round: 5 }, type: 'nack' }, '{type: "nack", n: 5.C2}'],
  [new Map([['1', new Set([1, undefined])]]), 'Map {"1" => Set {1, undefined}}'],
  [{ 'a b': '0123abcd0123abcd' }, '{"a b": 0123ab}'],
  ['{"a":[1,2]}', `'{"a":[1,2]}'`],
  ['9007199254740992', '"9007199254740992"'],
])('rewrites %o in a message, once', (value, text) => {
  const rewritten = readableText(`it sent ${canonicalText(value)} [twice]`);
  expect([rewritten, readableText(rewritten)]).toEqual(Array(2).fill(`it sent ${text} [twice]`));
});

test('rewrites a value of which a check leaves a field open', () => {
  expect(readableText('expected {"error":…,"ok":false} in […]')).toBe('expected {error: …, ok: false} in […]');
});

test('leaves a message alone if two of its values would look alike', () => {
  const text = 'from "00000000000000a1" to "00000000000000a2"';
  expect(readableText(text)).toBe(text);
});

test('reduces the long values of a violation to their differing parts', () => {
  const sessions = (seq: unknown) => canonicalText({ c1: { seq, result: 'r'.repeat(70) }, c2: { seq: 1 } });
  expect(describeDifference({ got: sessions('4'), expected: `as at S3: ${sessions(4)}` })).toEqual({
    got: 'c1.seq "4"',
    expected: 'as at S3: c1.seq 4',
  });
});

test('says that a row lists only some fields of the result', () => {
  const mismatch = { kind: 'result', field: '', actual: null, expected: { ok: true } };
  expect(describeDifference({ mismatch }).expected).toBe('a result that includes {ok: true}');
});

test('keeps the quotes of an inline string that would read as another value', () => {
  expect(short({ 1: '1', b: 'x', c: 1 })).toBe('{1:"1",b:x,c:1}');
});

test('padded values are shown without their padding', () => {
  const padded = (start: string) => `x is ${JSON.stringify(start.padEnd(1000, '.'))}`;
  expect(describeDifference({ got: padded('1'), expected: padded('2') })).toEqual({
    got: 'x is "1.......…" (1000 characters)',
    expected: 'x is "2.......…" (1000 characters)',
  });
});
