import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, describe, expect, test } from 'vitest';
import { isRunnable } from './process-stats.ts';
import { createWatchdog } from './watchdog.ts';

const MS_MAX = 200;
const children: ChildProcess[] = [];
afterAll(() => {
  for (const child of children) child.kill('SIGKILL');
});

/** Spawns a process that runs `program`, and returns its pid once it has started. */
async function spawnProgram(program: string): Promise<number | undefined> {
  const child = spawn(process.execPath, ['-e', `require('node:fs').writeSync(1, '.'); ${program}`], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  children.push(child);
  if (child.stdout) await once(child.stdout, 'data');
  return child.pid;
}

/** Polls until the watchdog times out. */
async function waitForTimeout(watchdog: ReturnType<typeof createWatchdog>): Promise<void> {
  while (!watchdog.hasTimedOut()) await sleep(20);
}

// The watchdog's process statistics are available only on Linux.
describe.runIf(process.platform === 'linux')('a process times out', () => {
  test.each([
    ['in a loop', 'for (;;);'],
    ['while it waits in vain', 'setTimeout(() => undefined, 1e8);'],
  ])('%s', async (_, program) => {
    const pid = await spawnProgram(program);
    const watchdog = createWatchdog(() => pid, { startMsMax: 1e8, silenceMsMax: MS_MAX });
    watchdog.expect(true);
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

  test('based on its run state: a busy process is runnable and a sleeping one is not', async () => {
    const [busy, idle] = await Promise.all([
      spawnProgram('for (;;);'),
      spawnProgram('setTimeout(() => undefined, 1e8);'),
    ]);
    expect(isRunnable(busy)).toBe(true);
    while (isRunnable(idle)) await sleep(20);
  });
});
