import { expect, test } from 'vitest';
import { tendermintAdapter } from './adapter.ts';

test('a timeout names its height only if the validator is at another one', () => {
  expect(tendermintAdapter.timeout?.('precommit 1/2', { height: 1 })).toBe('precommit timeout of round 2');
  expect(tendermintAdapter.timeout?.('precommit 1/2', { height: 2 })).toBe('precommit timeout of height 1, round 2');
  expect(tendermintAdapter.timeout?.('gossip', { height: 1 })).toBeUndefined();
});
