import { expect, test } from 'vitest';
import { takeAsyncError, trackAsyncCalls } from './synchronous.ts';

const { isReady } = trackAsyncCalls({ isReady: async () => true }, ['isReady']) as { isReady: () => Promise<boolean> };

test('names an async function whose promise nobody awaits', () => {
  void isReady();
  expect(takeAsyncError()?.message).toBe('isReady returned a promise, but must not be async');
  expect(takeAsyncError()).toBeUndefined();
});

test('accepts an awaited call', async () => {
  expect(await isReady()).toBe(true);
  expect(takeAsyncError()).toBeUndefined();
});
