import { readdirSync, readFileSync } from 'node:fs';
import { platform } from '../../base/system/platform.ts';

// These statistics come from `/proc`. `process-usage.ts` also covers systems without it.

/** The kernel's unit of CPU time, which is the same on all machines that Node.js supports. */
const TICK_MS = 10;

/** Returns a process's resident memory, or 0 if unavailable. Unlike V8's heap limit, this includes buffers. */
export function residentMb(pid: number | undefined): number {
  const [, kib = '0'] = /^VmRSS:\s*(\d+) kB$/m.exec(readProcFile(pid, 'status')) ?? [];
  return Number(kib) / 1024;
}

/** Returns the CPU time of all threads, or null if unavailable. */
export function cpuTimeMs(pid: number | undefined): number | null {
  const fields = readStatFields(pid);
  const ticks = Number(fields[11]) + Number(fields[12]);
  return Number.isFinite(ticks) ? ticks * TICK_MS : null;
}

/** Whether any thread is running, waiting for a CPU, or waiting for disk I/O. */
export function isRunnable(pid: number | undefined): boolean {
  return threadsOf(pid).some((thread) => /^[RD]/.test(readStatFields(pid, `task/${thread}/stat`)[0] ?? ''));
}

/** Whether the process has child processes; false if unknown. */
export function hasChildren(pid: number | undefined): boolean {
  return childrenOf(pid).length > 0;
}

/** Returns the ids of a process's children, or none if they are unknown. */
export function childrenOf(pid: number | undefined): readonly number[] {
  return threadsOf(pid)
    .flatMap((thread) => readProcFile(pid, `task/${thread}/children`).match(/\d+/g) ?? [])
    .map(Number);
}

function threadsOf(pid: number | undefined): readonly string[] {
  try {
    return readdirSync(`/proc/${pid ?? ''}/task`);
  } catch {
    return [];
  }
}

/** Returns the `stat` fields after the command name, which may itself contain spaces and parentheses. */
function readStatFields(pid: number | undefined, name = 'stat'): readonly string[] {
  return readProcFile(pid, name).replace(/^.*\)/s, '').trim().split(' ');
}

function readProcFile(pid: number | undefined, name: string): string {
  if (pid === undefined || !platform.hasProcFs) return '';
  try {
    return readFileSync(`/proc/${pid}/${name}`, 'utf8');
  } catch {
    return '';
  }
}
