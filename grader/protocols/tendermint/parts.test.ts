import { expect, test } from 'vitest';
import { votingPower } from './parts.ts';
import { votesOn } from './script.ts';

const ctx = { power: (node: string) => (node === 'S1' ? 4 : 1) };
const [a, nil] = [votesOn('A', 0), votesOn(null, 0)];

test('weighs each signer by its power', () => {
  expect(votingPower([], ctx)).toBe(0);
  expect(votingPower(['S1', 'S2', 'S3'].map(a.prevote), ctx)).toBe(6);
});

test('counts a signer of several messages once', () => {
  expect(votingPower([a.proposal('S1'), a.prevote('S1'), a.prevote('S1'), nil.prevote('S1')], ctx)).toBe(4);
});
