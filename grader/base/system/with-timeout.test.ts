import { expect, onTestFinished, test, vi } from 'vitest';
import { withTimeout } from './with-timeout.ts';

/** Returns how often a call is attempted that never ends in its first two attempts, each of which gets this CPU time. */
function attemptsWith(cpuMs: number): number {
  const usage = vi.spyOn(process, 'cpuUsage').mockReturnValue({ user: cpuMs * 1000, system: 0 });
  onTestFinished(() => usage.mockRestore());
  let attempts = 0;
  return withTimeout(50, () => {
    if (++attempts <= 2) for (;;);
    return attempts;
  });
}

test('a call that used its time is stopped', () => {
  expect(() => attemptsWith(50)).toThrow('timed out');
});

test('a call that hardly got the CPU is repeated', () => {
  expect(attemptsWith(2)).toBeGreaterThan(2);
});
