import type { ChildProcess } from 'node:child_process';
import type { Readable } from 'node:stream';
import { platform } from '../../base/system/platform.ts';
import { cpuTimeMs, hasChildren, isRunnable, residentMb } from './process-stats.ts';
import { readLines } from './read-lines.ts';

/** A process's current use of resources. Unknown values are 0 or false. */
export interface ProcessUsage {
  readonly cpuTimeMs: () => number;
  readonly residentMb: () => number;
  readonly isRunnable: () => boolean;
  readonly hasChildren: () => boolean;
}

/** The descriptor on which a child reports its usage. The parent must open a pipe there. */
const USAGE_FD = 4;
const REPORT_INTERVAL_MS = 100;

/** Runs in its own thread, so that it continues while the code hangs. A closed pipe means that the parent has died. */
const REPORTER = `
setInterval(() => {
  const { user, system } = process.cpuUsage();
  try {
    require('node:fs').writeSync(${USAGE_FD}, (user + system) + ' ' + process.memoryUsage.rss() + '\\n');
  } catch (error) {
    if (error.code === 'EPIPE') process.kill(process.pid, 'SIGKILL');
  }
}, ${REPORT_INTERVAL_MS});`;

/** Starts the reporter. Threads can bypass the permission model, so under that model it then removes `Worker`. */
const PRELOAD = `
import { syncBuiltinESMExports } from 'node:module';
import threads from 'node:worker_threads';
if (threads.isMainThread) new threads.Worker(${JSON.stringify(REPORTER)}, { eval: true, execArgv: [] }).unref();
if (process.permission) {
  delete threads.Worker.prototype.constructor;
  threads.Worker = undefined;
  syncBuiltinESMExports();
}`;

/** Returns the Node.js flags that a child needs for `usageOf`. */
export function usageFlags(): readonly string[] {
  return platform.hasProcFs ? [] : [`--import=data:text/javascript,${encodeURIComponent(PRELOAD)}`];
}

/** Measures a child through `/proc` if possible, and otherwise by its own reports. */
export function usageOf(child: ChildProcess): ProcessUsage {
  return platform.hasProcFs ? usageFromProc(() => child.pid) : usageFromReports(child.stdio[USAGE_FD] as Readable);
}

export function usageFromProc(pid: () => number | undefined): ProcessUsage {
  return {
    cpuTimeMs: () => cpuTimeMs(pid()) ?? 0,
    residentMb: () => residentMb(pid()),
    isRunnable: () => isRunnable(pid()),
    hasChildren: () => hasChildren(pid()),
  };
}

/** A child that stops reporting looks idle, so it still times out. */
function usageFromReports(reports: Readable): ProcessUsage {
  let cpuMicroseconds = 0;
  let residentBytes = 0;
  readLines(reports, {
    onLine: (line) => {
      const fields = /^(\d{1,15}) (\d{1,15})$/.exec(line);
      if (!fields) return;
      cpuMicroseconds = Math.max(cpuMicroseconds, Number(fields[1]));
      residentBytes = Number(fields[2]);
    },
  });
  return {
    cpuTimeMs: () => cpuMicroseconds / 1000,
    residentMb: () => residentBytes / 1024 ** 2,
    isRunnable: () => false,
    hasChildren: () => false,
  };
}
