import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { platform } from '../../base/system/platform.ts';
import { stubPlatform } from '../../testing/stub-platform.ts';
import { usageFlags, usageOf, type ProcessUsage } from './process-usage.ts';
import { createWatchdog } from './watchdog.ts';

const MS_MAX = 200;
const children: ChildProcess[] = [];
afterEach(() => {
  for (const child of children.splice(0)) child.kill('SIGKILL');
});

/** Spawns a process that runs `program`, and returns its usage once it has started. */
async function spawnProgram(program: string): Promise<ProcessUsage> {
  const child = spawn(process.execPath, [...usageFlags(), '-e', `require('node:fs').writeSync(1, '.'); ${program}`], {
    stdio: ['ignore', 'pipe', 'inherit', 'ignore', 'pipe'],
  });
  children.push(child);
  if (child.stdout) await once(child.stdout, 'data');
  return usageOf(child);
}

/** Polls until the watchdog times out. */
async function waitForTimeout(watchdog: ReturnType<typeof createWatchdog>): Promise<void> {
  while (!watchdog.hasTimedOut()) await sleep(20);
}

describe.each(platform.hasProcFs ? [true, false] : [false])('with /proc: %s, a process times out', (hasProcFs) => {
  beforeEach(() => stubPlatform({ hasProcFs }));

  test.each([
    ['in a loop', 'for (;;);'],
    ['while it waits in vain', 'setTimeout(() => undefined, 1e8);'],
  ])('%s', async (_, program) => {
    const usage = await spawnProgram(program);
    const watchdog = createWatchdog(usage, { startMsMax: 1e8, heartbeatTimeoutMs: MS_MAX });
    watchdog.setArmed(true);
    // The longer startup limit still applies.
    watchdog.hasTimedOut();
    await sleep(2 * MS_MAX);
    expect([watchdog.hasTimedOut(), watchdog.hasTimedOut()]).toEqual([false, false]);
    watchdog.recordHeartbeat(true);
    await waitForTimeout(watchdog);
    // A heartbeat resets the timeout.
    watchdog.recordHeartbeat(true);
    expect(watchdog.hasTimedOut()).toBe(false);
  });

  test('and is measured while a regular expression blocks it', async () => {
    const usage = await spawnProgram(
      `globalThis.kept = Buffer.alloc(200 * 2 ** 20, 1); /(a+)+b/.test('a'.repeat(99));`,
    );
    await expect.poll(usage.residentMb).toBeGreaterThan(200);
    expect(usage.residentMb()).toBeLessThan(400);
    await expect.poll(usage.cpuTimeMs).toBeGreaterThan(usage.cpuTimeMs() + 100);
  });
});

test.runIf(platform.hasProcFs)('a busy process is runnable and a sleeping one is not', async () => {
  const [busy, idle] = await Promise.all([
    spawnProgram('for (;;);'),
    spawnProgram('setTimeout(() => undefined, 1e8);'),
  ]);
  expect(busy.isRunnable()).toBe(true);
  while (idle.isRunnable()) await sleep(20);
});
