import { describe, expect, test } from 'vitest';
import { decode, encode } from '../kernel/json.ts';
import { NotPlain } from '../kernel/plain.ts';
import type { Signed } from '../node/signing.ts';
import { digest, simulatedSigner } from './simulated-crypto.ts';
import { signedWithin } from './signed-content.ts';

const ids = ['S1', 'S2', 'C1'];

const prepare = { type: 'prepare', view: 0, seq: 1, digest: 'a', replica: 'S2' };

describe('signatures', () => {
  const signerOf = simulatedSigner;
  const signed = signerOf('S2').sign(prepare);

  test('verify on every node, regardless of key order, and after serialization', () => {
    const reordered = Object.fromEntries(Object.entries(signed).reverse());
    for (const id of ids) {
      expect(signerOf(id).verify(signed)).toBe(true);
      expect(signerOf(id).verify(reordered)).toBe(true);
      expect(signerOf(id).verify(decode(encode(signed)))).toBe(true);
    }
    expect(signed).toMatchObject({ ...prepare, signer: 'S2' });
  });

  test('fail to verify if the content changes', () => {
    const { verify } = signerOf('S1');
    for (const changed of [
      { seq: 2 },
      { view: 1 },
      { digest: 'b' },
      { replica: 'S1' },
      { type: 'commit' },
      { extra: true },
      { seq: '1' },
    ]) {
      expect(verify({ ...signed, ...changed })).toBe(false);
    }
    const { digest: _digest, ...withoutDigest } = signed;
    expect(verify(withoutDigest)).toBe(false);
  });

  test('fail to verify if the signer changes', () => {
    const { verify, sign } = signerOf('S1');
    expect(verify({ ...signed, signer: 'S1' })).toBe(false);
    expect(verify({ ...sign(prepare), signer: 'S2' })).toBe(false);
    expect(verify({ ...sign(prepare), signer: 'S9' })).toBe(false);
    // Signing another node's message replaces its signer.
    expect(sign(signed)).toMatchObject({ signer: 'S1' });
    expect(verify(sign(signed))).toBe(true);
  });

  test('cover nested values and every kind of plain data', () => {
    const { sign, verify } = signerOf('S2');
    const deep = sign({ inner: { list: [1, { x: -0 }], map: new Map([[1, 'a']]), none: undefined } });
    expect(verify(decode(encode(deep)))).toBe(true);
    expect(verify({ ...deep, inner: { ...deep.inner, list: [1, { x: 0 }] } })).toBe(false);
    expect(verify({ ...deep, inner: { ...deep.inner, map: new Map([[1, 'b']]) } })).toBe(false);
    expect(() => sign({ f: () => 1 })).toThrow(NotPlain);
  });

  test('verify returns false for malformed input instead of throwing', () => {
    const { verify } = signerOf('S1');
    for (const input of [
      undefined,
      null,
      'S2',
      1,
      [],
      {},
      prepare,
      { ...prepare, signer: 'S2' },
      { ...signed, signature: 1 },
      { ...signed, signature: '' },
      { ...signed, signer: 2 },
      new Map(),
    ]) {
      expect(verify(input)).toBe(false);
    }
  });

  test('signed objects are frozen', () => {
    expect(() => Object.assign(signed, { seq: 2 })).toThrow(TypeError);
  });
});

describe('simulated signatures', () => {
  test('are deterministic', () => {
    expect(simulatedSigner('S2').sign(prepare).signature).toBe(simulatedSigner('S2').sign({ ...prepare }).signature);
    expect(simulatedSigner('S2').sign(prepare).signature).not.toBe(simulatedSigner('S1').sign(prepare).signature);
  });
});

test('a digest depends on the value but not on key order', () => {
  expect(digest({ a: 1, b: [2] })).toBe(digest({ b: [2], a: 1 }));
  expect(digest({ a: 1 })).not.toBe(digest({ a: '1' }));
  expect(digest('x')).toMatch(/^[0-9a-f]{16}$/);
});

test('signedWithin finds signed objects at any depth', () => {
  const request = simulatedSigner('C1').sign({ type: 'request' });
  const outer: Signed<object> = simulatedSigner('S1').sign({
    type: 'pre-prepare',
    requests: [request],
    by: new Map([['C1', request]]),
  });
  expect(signedWithin(outer)).toEqual([request, request, outer]);
  expect(signedWithin({ signer: 'S1' })).toEqual([]);
});
