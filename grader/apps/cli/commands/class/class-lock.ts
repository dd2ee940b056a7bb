import { mkdir, rmdir } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import lockfile from 'proper-lockfile';
import { exitCodes } from '../../../../grading/results/exit-code.ts';
import { escapeText } from '../../../../base/text/escape.ts';
import { UsageError } from '../../../../base/usage-error.ts';
import type { CommandContext } from '../../command-context.ts';
import { shownPath } from '../../terminal/shown-path.ts';
import { LOCK_NAME } from '../../../../teaching/class/planning/folders.ts';

/** The lock of a killed command expires after this time. */
const STALE_MS = 20_000;
const RENEWAL_MS = 1000;
const RETRY_MS = 200;

/** Runs `work` while no other command uses the results folder. `work` must read the folder's settings itself. */
export async function withResultsLock<T>(context: CommandContext, out: string, work: () => Promise<T>): Promise<T> {
  const name = escapeText(shownPath(context, out));
  const onLost = (): void => {
    context.terminal.note(`This command has lost its lock on ${name}. The saved results are intact. Run it again.`);
    process.exit(exitCodes.graderError);
  };
  let release = await tryLock(out, name, onLost);
  if (!release) context.terminal.note(`Waiting for another command that uses ${name}.`);
  while (!release) {
    await setTimeout(RETRY_MS);
    release = await tryLock(out, name, onLost);
  }
  try {
    return await work();
  } finally {
    await release();
  }
}

/** Returns null if another command has the lock. Releasing it removes a new folder that has stayed empty. */
async function tryLock(out: string, name: string, onLost: () => void): Promise<(() => Promise<void>) | null> {
  try {
    const isNew = (await mkdir(out, { recursive: true })) !== undefined;
    const release = await lockfile.lock(out, {
      lockfilePath: join(out, LOCK_NAME),
      stale: STALE_MS,
      update: RENEWAL_MS,
      onCompromised: onLost,
    });
    return async () => {
      await release();
      if (isNew) await rmdir(out).catch(() => undefined);
    };
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'ELOCKED') return null;
    throw new UsageError(`${name} can't be written (${code ?? message}). Choose another folder with --out.`);
  }
}
