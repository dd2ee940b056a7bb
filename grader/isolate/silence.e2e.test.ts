import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, describe, expect, test } from 'vitest';
import { isRunnable } from './process-facts.ts';
import { silenceOf } from './silence.ts';

const MS_MAX = 200;
const children: ChildProcess[] = [];
afterAll(() => {
  for (const child of children) child.kill('SIGKILL');
});

/** A process that says that it has begun, and then does this. */
async function running(program: string): Promise<number | undefined> {
  const child = spawn(process.execPath, ['-e', `require('node:fs').writeSync(1, '.'); ${program}`], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  children.push(child);
  if (child.stdout) await once(child.stdout, 'data');
  return child.pid;
}

/** Asks again and again, until it is too long. */
async function untilTooLong(silence: ReturnType<typeof silenceOf>): Promise<void> {
  while (!silence.isTooLong()) await sleep(20);
}

// Only Linux tells of a process what this goes by.
describe.runIf(process.platform === 'linux')('a process is silent for too long', () => {
  test.each([
    ['in a loop', 'for (;;);'],
    ['while it waits in vain', 'setTimeout(() => undefined, 1e8);'],
  ])('%s', async (_, program) => {
    const pid = await running(program);
    const silence = silenceOf(() => pid, { startMsMax: 1e8, silenceMsMax: MS_MAX });
    silence.expect(true);
    // It is still getting ready: that may take long.
    silence.isTooLong();
    await sleep(2 * MS_MAX);
    expect([silence.isTooLong(), silence.isTooLong()]).toEqual([false, false]);
    silence.heard(true);
    await untilTooLong(silence);
    // One word, and it has all of its time again.
    silence.heard(true);
    expect(silence.isTooLong()).toBe(false);
  });

  test('but not where it would run if it were its turn', async () => {
    const [busy, idle] = await Promise.all([running('for (;;);'), running('setTimeout(() => undefined, 1e8);')]);
    expect(isRunnable(busy)).toBe(true);
    while (isRunnable(idle)) await sleep(20);
  });
});
