import { spawnSync, type ChildProcess } from 'node:child_process';
import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { UsageError } from '../usage-error.ts';

/** What differs between operating systems. See docs/PLATFORMS.md. */
export interface Platform {
  readonly name: NodeJS.Platform;
  /** Whether a process and its descendants can be killed, paused and resumed with one signal. */
  readonly hasProcessGroups: boolean;
  /** Whether `/proc` gives other processes' CPU time, memory and children. */
  readonly hasProcFs: boolean;
  /** Whether bubblewrap can run. */
  readonly hasNamespaces: boolean;
  /** Whether a file can't be replaced or removed while a program has it open. */
  readonly locksOpenFiles: boolean;
}

export const platform: Platform = {
  name: process.platform,
  hasProcessGroups: process.platform !== 'win32',
  hasProcFs: process.platform === 'linux' && existsSync('/proc/self/stat'),
  hasNamespaces: process.platform === 'linux',
  locksOpenFiles: process.platform === 'win32',
};

/**
 * Spawn options that `killTree` requires. They also keep Ctrl-C from reaching the child. On Windows, a child that is
 * not detached ends with its Node.js parent.
 */
export const processTreeOptions = { detached: platform.hasProcessGroups, windowsHide: true } as const;

const TASKKILL_MS_MAX = 5000;

/** Kills a child and its descendants. */
export function killTree(child: ChildProcess): void {
  if (child.pid === undefined) return;
  const isRunning = child.exitCode === null && child.signalCode === null && !child.killed;
  if (platform.hasProcessGroups) signalGroup(child.pid, 'SIGKILL');
  else if (isRunning && child.spawnfile !== process.execPath) {
    // Unlike Node.js, other programs leave their children running.
    const taskkill = join(process.env['SystemRoot'] ?? 'C:\\Windows', 'System32', 'taskkill.exe');
    spawnSync(taskkill, ['/pid', String(child.pid), '/t', '/f'], {
      stdio: 'ignore',
      windowsHide: true,
      timeout: TASKKILL_MS_MAX,
    });
  }
  child.kill('SIGKILL');
}

/** Signals the process group that `pid` leads, if there is one. */
export function signalGroup(pid: number | undefined, signal: NodeJS.Signals): void {
  if (pid === undefined || !platform.hasProcessGroups) return;
  try {
    process.kill(-pid, signal);
  } catch {
    // The group has ended.
  }
}

/** The environment variables without which a program can't start. */
export function requiredEnvironment(): Record<string, string> {
  const { SystemRoot } = process.env;
  return SystemRoot === undefined ? {} : { SystemRoot };
}

const LOCK_CODES: readonly unknown[] = ['EPERM', 'EACCES', 'EBUSY'];
/** Enough for a virus scanner or an indexer to release a file. */
const RETRY_DELAYS_MS = [10, 20, 50, 100, 200, 400, 600, 600];

/** A file stayed locked. Windows reports a read-only file with the same error codes. */
export class FileLockedError extends UsageError {}

/** Runs an operation that changes `file`, and retries it briefly while another program has the file open. */
export async function retryWhileLocked(file: string, change: () => Promise<void>): Promise<void> {
  for (let attempt = 0; ; attempt++) {
    try {
      return await change();
    } catch (error) {
      if (!platform.locksOpenFiles || !LOCK_CODES.includes((error as NodeJS.ErrnoException).code)) throw error;
      const delayMs = RETRY_DELAYS_MS[attempt];
      if (delayMs === undefined)
        throw new FileLockedError(`${basename(file)} is in use or read-only: close the program that has it open`);
      await sleep(delayMs);
    }
  }
}
