import { expect, test, vi } from 'vitest';
import { stubPlatform } from '../../testing/stub-platform.ts';
import { retryWhileLocked } from './platform.ts';

const errorWith = (code: string): Error => Object.assign(new Error(code), { code });

test('retries until a locked file is released', async () => {
  stubPlatform({ locksOpenFiles: true });
  const change = vi.fn(async () => undefined);
  for (const code of ['EPERM', 'EACCES', 'EBUSY']) change.mockRejectedValueOnce(errorWith(code));
  await retryWhileLocked('scores.csv', change);
  expect(change).toHaveBeenCalledTimes(4);
});

test.each([
  [true, 'EPERM', /^scores\.csv .*close the program that has it open/],
  [true, 'ENOSPC', /^ENOSPC$/],
  [false, 'EPERM', /^EPERM$/],
])('with file locks: %s, a lasting %s is reported as %s', async (locksOpenFiles, code, message) => {
  stubPlatform({ locksOpenFiles });
  await expect(retryWhileLocked('out/scores.csv', () => Promise.reject(errorWith(code)))).rejects.toThrow(message);
});
