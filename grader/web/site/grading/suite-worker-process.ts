import { createWatchdog } from '../../../isolate/watchdog.ts';
import type { ChildExit, SuiteProcess } from '../../../runner/backend.ts';
import { GO, parseLine, WARM_UP, type ChildLine, type GateCommand, type Job } from '../../../runner/job.ts';
import type { Limits } from '../../../runner/limits.ts';

const POLL_MS = 200;

/** A message to the worker. It stores the modules first. */
export interface WorkerRequest {
  /** Compiled code, by URL. */
  readonly modules: ReadonlyMap<string, string>;
  readonly job?: Job;
  readonly command?: GateCommand;
}

export interface WorkerOptions {
  /** A blob URL, so that the worker inherits the page's content security policy. */
  readonly scriptUrl: string;
  /** The current compiled code, by URL. */
  readonly modules: ReadonlyMap<string, string>;
  readonly limits: Limits;
  readonly onLine: (line: ChildLine) => void;
}

/** Starts a web worker that runs suites, and terminates it when it stops sending heartbeats. */
export function launchWorker({ scriptUrl, modules, limits, onLine }: WorkerOptions): SuiteProcess {
  const worker = new Worker(scriptUrl, { type: 'module' });
  // A worker's CPU time is unknown. Counting polls instead of reading a clock leaves out the time that the tab sleeps.
  let polledMs = 0;
  const watchdog = createWatchdog({ cpuTimeMs: () => polledMs, isRunnable: () => true }, limits);
  const poll = setInterval(() => {
    polledMs += POLL_MS;
    if (watchdog.hasTimedOut()) end({ kind: 'silent', output: '' });
  }, POLL_MS);
  let resolveExit: (exit: ChildExit) => void;
  const ended = new Promise<ChildExit>((resolve) => {
    resolveExit = resolve;
  });
  const end = (exit: ChildExit): void => {
    clearInterval(poll);
    worker.onmessage = null;
    worker.terminate();
    resolveExit(exit);
  };
  worker.onmessage = ({ data }: MessageEvent<unknown>) => {
    const line = parseLine(String(data));
    if (line === null) return;
    watchdog.recordHeartbeat(line.kind === 'test');
    onLine(line);
    if (line.kind === 'final') end({ kind: 'over', output: '', finalMessage: line });
  };
  worker.onerror = (event) => end({ kind: 'crashed', output: event instanceof ErrorEvent ? event.message : '' });
  const post = (request: Omit<WorkerRequest, 'modules'>): void =>
    worker.postMessage({ modules, ...request } satisfies WorkerRequest);
  return {
    run: (job) => {
      watchdog.setArmed(true);
      post({ job });
    },
    preload: (job) => post({ job: { ...job, waitsForStart: true } }),
    warmUp: () => post({ command: WARM_UP }),
    start: () => {
      watchdog.setArmed(true);
      post({ command: GO });
    },
    stop: () => end({ kind: 'stopped', output: '' }),
    ended,
  };
}
