import { expect, test } from 'vitest';
import { extraCostOfState } from './state-cost.ts';

const list = (length: number) => Array.from({ length }, (_, i) => i);
const record = (length: number) => Object.fromEntries(list(length).map((i) => [`c${i}`, i]));

test('an ordinary state costs nothing extra', () => {
  expect(extraCostOfState({ log: list(130), machine: { sessions: record(130) }, leader: null })).toBe(0);
  expect(extraCostOfState(undefined)).toBe(0);
});

test.each([
  ['a log', { log: list(1100) }],
  ['a nested record', { machine: { sessions: record(1100) } }],
  ['a private map', { own: { seen: new Map(list(1100).map((i) => [i, i])) } }],
])('%s of 1,100 items costs many steps', (_, state) => {
  expect(extraCostOfState(state)).toBe(22);
});
