import { expect, onTestFinished, test, vi } from 'vitest';
import { createWatchdog } from './watchdog.ts';

test.each<[string, (ms: number) => number, boolean, number]>([
  ['has a whole CPU', (ms) => ms, false, 12],
  ['has a tenth of a CPU', (ms) => ms / 10, false, 102],
  ['is known to wait for a CPU', (ms) => ms / 100, true, 1002],
  ['only reports its usage', (ms) => ms / 100, false, 12],
  ['works for five seconds and then sleeps', (ms) => Math.min(ms, 5000), false, 17],
])('the timeout of a silent process that %s', (_, cpuMsAt, isRunnable, seconds) => {
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  onTestFinished(() => clock.mockRestore());
  const watchdog = createWatchdog(
    { cpuTimeMs: () => cpuMsAt(nowMs), isRunnable: () => isRunnable },
    { startMsMax: 10_000, heartbeatTimeoutMs: 10_000 },
  );
  watchdog.setArmed(true);
  while (!watchdog.hasTimedOut() && nowMs < 1e7) nowMs += 1000;
  expect(nowMs / 1000).toBe(seconds);
});

test.each([
  ['the time that the machine sleeps is not idle time', false],
  ['a stall that a virtual machine charges to the process is not CPU time', true],
])('%s', (_, isRunning) => {
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  onTestFinished(() => clock.mockRestore());
  const watchdog = createWatchdog(
    { cpuTimeMs: () => (isRunning ? nowMs : 0), isRunnable: () => isRunning },
    { startMsMax: 10_000, heartbeatTimeoutMs: 10_000 },
  );
  watchdog.setArmed(true);
  for (nowMs of [0, 3_600_000, 3_600_200, 3_600_400]) expect(watchdog.hasTimedOut()).toBe(false);
});
