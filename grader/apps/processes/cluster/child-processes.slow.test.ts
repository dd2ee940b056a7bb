import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';
import { expect, test } from 'vitest';
import { NODE_TARGET } from '../../../base/node-version.js';
import { scratchFolder } from '../../../testing/scratch.ts';

/** Guards one process and releases another, prints both pids, and waits to be killed. */
const ENTRY = `
import { spawn } from 'node:child_process';
import { startGuardian } from './child-processes.ts';
const guardian = startGuardian();
const start = () => spawn(process.execPath, ['--eval', 'setInterval(() => 0, 1000)'], { detached: true, stdio: 'ignore' }).pid;
const [kept, released] = [start(), start()];
for (const pid of [kept, released]) guardian.guard(pid);
guardian.release(released);
setTimeout(() => console.log(kept + ' ' + released), 200);
setInterval(() => 0, 1000);
`;

test('kills only the guarded processes when their parent is killed', async () => {
  const outfile = join(scratchFolder(), 'guard.mjs');
  buildSync({
    stdin: { contents: ENTRY, resolveDir: fileURLToPath(new URL('.', import.meta.url)), loader: 'ts' },
    outfile,
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: NODE_TARGET,
  });
  const parent = spawn(process.execPath, [outfile], { stdio: ['ignore', 'pipe', 'inherit'] });
  const [text] = (await once(parent.stdout, 'data')) as [Buffer];
  const [guarded = 0, released = 0] = text.toString().trim().split(' ').map(Number);
  expect([guarded, released].map(isAlive)).toEqual([true, true]);
  parent.kill('SIGKILL');
  try {
    await expect.poll(() => isAlive(guarded), { timeout: 20_000 }).toBe(false);
    expect(isAlive(released)).toBe(true);
  } finally {
    process.kill(released, 'SIGKILL');
  }
});

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}
