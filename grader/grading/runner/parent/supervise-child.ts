import type { ChildProcess } from 'node:child_process';
import type { Readable } from 'node:stream';
import { usageOf } from '../../isolate/process-usage.ts';
import { readLines } from '../../isolate/read-lines.ts';
import { createWatchdog } from '../../isolate/watchdog.ts';
import type { HangReport } from '../../../harness/suite/hang-report.ts';
import { killTree } from '../../../base/system/platform.ts';
import type { ChildExit, SuiteProcess } from '../backend.ts';
import { MESSAGE_FD, GO, parseLine, WARM_UP, REPORT_HANG, type ChildLine, type Job } from '../job.ts';
import type { Limits } from '../limits.ts';
import { spawnChild } from './spawn-child.ts';

const TAIL_CHARACTERS = 2000;
const POLL_MS = 200;

export interface LaunchOptions {
  /** The child's entry point. */
  readonly file: string;
  readonly folder: string;
  readonly limits: Limits;
  readonly onLine: (line: ChildLine) => void;
}

/**
 * The stop functions of live children, called when the grader exits. They share one listener because Node.js warns
 * above ten.
 */
const running = new Set<() => void>();
const stopAll = (): void => running.forEach((stop) => stop());

/**
 * Spawns a suite process and enforces its time, memory and output limits from outside, where an infinite loop can't
 * interfere.
 */
export function superviseChild({ file, folder, limits, onLine }: LaunchOptions): SuiteProcess {
  const child = spawnChild(file, limits.heapMbMax, folder);
  let cause: ChildExit['kind'] | undefined;
  let finalMessage: ChildExit['finalMessage'];
  let hangReport: HangReport | undefined;
  let hangReportTimer: NodeJS.Timeout | undefined;
  const terminate = (kind: ChildExit['kind']): void => {
    cause ??= kind;
    killTree(child);
  };

  const usage = usageOf(child);
  const watchdog = createWatchdog(usage, limits);
  const output = watchOutput(child, limits, () => terminate('output-limit'));
  const poll = setInterval(() => {
    if (usage.residentMb() > limits.residentMbMax) terminate('memory');
    if (hangReportTimer || !watchdog.hasTimedOut()) return;
    hangReportTimer = setTimeout(() => terminate('silent'), limits.hangReportMsMax);
    child.stdin.write(`${REPORT_HANG}\n`);
  }, POLL_MS);
  readLines(child.stdio[MESSAGE_FD] as Readable, {
    onLine: (text) => {
      const line = parseLine(text);
      if (line === null) return;
      watchdog.recordHeartbeat(line.kind === 'test');
      if (line.kind === 'final') finalMessage = line;
      if (line.kind === 'stuck') {
        ({ hangReport } = line);
        terminate('silent');
      }
      onLine(line);
    },
    onFlood: () => terminate('output-limit'),
  });
  const stop = (): void => terminate('stopped');
  if (running.size === 0) process.once('exit', stopAll);
  running.add(stop);

  const ended = new Promise<ChildExit>((resolve) => {
    child.once('error', () => (cause ??= 'crashed'));
    child.once('close', () => {
      clearInterval(poll);
      clearTimeout(hangReportTimer);
      running.delete(stop);
      if (running.size === 0) process.off('exit', stopAll);
      // Kill any descendants that are still running.
      killTree(child);
      const kind = cause ?? (finalMessage ? 'over' : crashKind(output.tail()));
      resolve({
        kind,
        output: output.tail(),
        ...(finalMessage && { finalMessage }),
        ...(hangReport && { hangReport }),
      });
    });
  });
  // Writing fails if the child has died, which `ended` reports.
  child.stdin.on('error', () => undefined);
  const write = (line: string): void => void child.stdin.write(`${line}\n`);
  return {
    pid: child.pid,
    run: (job) => {
      watchdog.setArmed(true);
      write(JSON.stringify(job));
    },
    preload: (job) => write(JSON.stringify({ ...job, waitsForStart: true } satisfies Job)),
    warmUp: () => write(WARM_UP),
    start: () => {
      watchdog.setArmed(true);
      write(GO);
    },
    reply: (reply) => write(JSON.stringify(reply)),
    stop,
    ended,
  };
}

function watchOutput(child: ChildProcess, limits: Limits, onFlood: () => void) {
  let tail = '';
  let bytes = 0;
  for (const stream of [child.stdout, child.stderr]) {
    stream?.setEncoding('utf8').on('data', (chunk: string) => {
      bytes += Buffer.byteLength(chunk);
      tail = (tail + chunk).slice(-TAIL_CHARACTERS);
      if (bytes > limits.outputBytesMax) onFlood();
    });
  }
  return { tail: () => tail };
}

/** Classifies an exit without a final message. V8 prints an out-of-memory error before it aborts. */
function crashKind(output: string): 'memory' | 'crashed' {
  return /heap out of memory|ERR_WORKER_OUT_OF_MEMORY/.test(output) ? 'memory' : 'crashed';
}
