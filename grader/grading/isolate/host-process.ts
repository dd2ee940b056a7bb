import { spawn, type ChildProcess } from 'node:child_process';
import type { Duplex, Readable } from 'node:stream';
import type { TerminationKind } from '../../harness/suite/termination.ts';
import { usageFromProc, usageOf, type ProcessUsage } from './process-usage.ts';
import { readLines } from './read-lines.ts';
import type { HostCommand } from './sandbox.ts';
import { createWatchdog, type WatchdogLimits } from './watchdog.ts';

/**
 * Resource limits for the process hosting a submission. Startup ends with its first response, and the heartbeat timeout
 * applies only while a response is due.
 */
export interface HostLimits extends WatchdogLimits {
  /** CPU time per test. */
  readonly testMsMax: number;
  readonly residentMbMax: number;
  /** The limit for stdout and stderr combined. The submission's console output is captured separately. */
  readonly outputBytesMax: number;
  /** After this many terminations, the submission's remaining tests are skipped. */
  readonly abnormalExitsMax: number;
}

const POLL_MS = 50;
const SAVED_OUTPUT_LENGTH = 10_000;
/** The descriptor for requests and responses: the first after the three standard ones. */
const CONNECTION_FD = 3;
/** The descriptor on which bubblewrap reports the sandboxed process's pid. */
const INFO_FD = 4;

export interface HostProcess {
  readonly send: (line: string) => void;
  /** Sets whether a response is due, which enables the timeout. */
  readonly setResponseDue: (isWaiting: boolean) => void;
  /** Resets the CPU time budget for a new test. */
  readonly beginTest: () => void;
  /** Kills the process and everything in its sandbox. */
  readonly end: (kind: TerminationKind | 'done') => void;
}

export interface HostProcessEvents {
  readonly onLine: (line: string) => void;
  /** Called once, when the process has ended or is being killed. */
  readonly onEnd: (kind: TerminationKind | 'done') => void;
  /** Called at each poll at which a response is due and the process is within its limits. */
  readonly onWait: () => void;
}

/**
 * Starts the process that hosts a submission, inside a bubblewrap sandbox if `isSandboxed`. Limits are enforced from
 * outside, so an infinite loop or output flood can't disable them.
 */
export function startHostProcess(
  { command, args, env, isSandboxed }: HostCommand,
  limits: HostLimits,
  { onLine, onEnd, onWait }: HostProcessEvents,
): HostProcess {
  const child = spawn(command, args, {
    stdio: ['ignore', 'pipe', 'pipe', 'pipe', 'pipe'],
    windowsHide: true,
    env,
    cwd: '/',
  });
  const stream = child.stdio[CONNECTION_FD] as unknown as Duplex;
  let hasEnded = false;
  const end = (kind: TerminationKind | 'done'): void => {
    if (hasEnded) return;
    hasEnded = true;
    clearInterval(poll);
    stream.destroy();
    child.kill('SIGKILL');
    onEnd(kind);
  };
  const monitor = monitorResources(limits, isSandboxed ? usageFromProc(sandboxedPid(child)) : usageOf(child), {
    end,
    onWait,
  });
  const output = watchOutput(child, limits, () => end('output-limit'));
  const poll = setInterval(monitor.enforceLimits, POLL_MS);
  poll.unref();
  readLines(stream, {
    onLine: (line) => {
      monitor.recordResponse();
      if (!hasEnded) onLine(line);
    },
    onFlood: () => end('crashed'),
  });
  // V8 reports running out of memory only in its crash output.
  const fail = (): void => end(/^FATAL ERROR: .*([Aa]llocation|memory|size)/m.test(output()) ? 'memory' : 'crashed');
  // Unlike `exit`, `close` fires after all output has been read.
  child.on('close', fail);
  child.on('error', fail);
  // An idle child must not prevent this process from exiting.
  child.unref();
  return {
    send: (line) => void stream.write(`${line}\n`),
    setResponseDue: monitor.setResponseDue,
    beginTest: monitor.beginTest,
    end,
  };
}

/** Returns a getter for the sandboxed process's pid, which bubblewrap reports as JSON. */
function sandboxedPid(child: ChildProcess): () => number | undefined {
  let info = '';
  let pid: number | undefined;
  (child.stdio[INFO_FD] as Readable).setEncoding('utf8').on('data', (chunk: string) => {
    info += chunk;
    pid ??= Number(/"child-pid": *(\d+)/.exec(info)?.[1]) || undefined;
  });
  return () => pid;
}

/** Enforces the limits on time, memory and subprocesses. Call `enforceLimits` periodically. */
function monitorResources(
  limits: HostLimits,
  usage: ProcessUsage,
  { end, onWait }: { readonly end: (kind: TerminationKind) => void; readonly onWait: () => void },
) {
  const watchdog = createWatchdog(usage, limits);
  let hasResponded = false;
  let testStartCpuMs = 0;
  return {
    recordResponse: (): void => {
      if (!hasResponded) testStartCpuMs = usage.cpuTimeMs();
      hasResponded = true;
      watchdog.recordHeartbeat(true);
    },
    setResponseDue: watchdog.setArmed,
    beginTest: (): void => {
      testStartCpuMs = usage.cpuTimeMs();
    },
    enforceLimits: (): void => {
      if (usage.residentMb() > limits.residentMbMax) return end('memory');
      if (usage.hasChildren()) return end('crashed');
      if (hasResponded && usage.cpuTimeMs() - testStartCpuMs > limits.testMsMax) return end('slow');
      if (watchdog.hasTimedOut()) return end('silent');
      if (watchdog.isArmed()) onWait();
    },
  };
}

/** Calls `onFlood` if stdout and stderr exceed their limit. Returns a getter for the start of the output. */
function watchOutput(child: ChildProcess, limits: HostLimits, onFlood: () => void): () => string {
  let head = '';
  let bytes = 0;
  for (const stream of [child.stdout, child.stderr]) {
    stream?.setEncoding('utf8').on('data', (chunk: string) => {
      bytes += Buffer.byteLength(chunk);
      if (head.length < SAVED_OUTPUT_LENGTH) head += chunk;
      if (bytes > limits.outputBytesMax) onFlood();
    });
  }
  return () => head;
}
