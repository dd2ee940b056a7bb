import type { ChildExit, SuiteProcess } from '../../../../grading/runner/backend.ts';
import { GO, parseLine, WARM_UP, type ChildLine, type Job } from '../../../../grading/runner/job.ts';
import type { Limits } from '../../../../grading/runner/limits.ts';
import { missingFeatureError, type MissingFeature, type MissingFeatureError } from '../../features/browser-support.ts';
import { createHangDetector, startWorkClock } from './hang-detector.ts';

/** A message to the worker. It stores the modules first. */
export interface WorkerRequest {
  /** Compiled code, by URL. */
  readonly modules: ReadonlyMap<string, string>;
  readonly job?: Job;
  readonly command?: string;
}

export interface WorkerOptions {
  /** A blob URL, so that the worker inherits the page's content security policy. */
  readonly scriptUrl: string;
  /** The current compiled code, by URL. */
  readonly modules: ReadonlyMap<string, string>;
  readonly limits: Limits;
  readonly onLine: (line: ChildLine) => void;
  readonly onMissingFeature: (error: MissingFeatureError) => void;
}

/** Starts a web worker that runs suites, and terminates it when it stops sending heartbeats. */
export function launchWorker({ scriptUrl, modules, limits, onLine, onMissingFeature }: WorkerOptions): SuiteProcess {
  const worker = new Worker(scriptUrl, { type: 'module' });
  const hangDetector = createHangDetector(limits.heartbeatTimeoutMs, startWorkClock, () =>
    end({ kind: 'silent', output: '' }),
  );
  let hasBegunTests = false;
  let resolveExit: (exit: ChildExit) => void;
  const ended = new Promise<ChildExit>((resolve) => {
    resolveExit = resolve;
  });
  const end = (exit: ChildExit): void => {
    hangDetector.stop();
    worker.onmessage = null;
    worker.terminate();
    resolveExit(exit);
  };
  worker.onmessage = ({ data }: MessageEvent<string | MissingFeature>) => {
    if (typeof data !== 'string') return onMissingFeature(missingFeatureError(data));
    const line = parseLine(data);
    if (line === null) return;
    // None of the learner's code runs before the first test, so the start has no time limit.
    hasBegunTests ||= line.kind === 'test';
    if (hasBegunTests) hangDetector.recordHeartbeat();
    onLine(line);
    if (line.kind === 'final') end({ kind: 'over', output: '', finalMessage: line });
  };
  worker.onerror = (event) => end({ kind: 'crashed', output: event instanceof ErrorEvent ? event.message : '' });
  const post = (request: Omit<WorkerRequest, 'modules'>): void =>
    worker.postMessage({ modules, ...request } satisfies WorkerRequest);
  return {
    run: (job) => post({ job }),
    preload: (job) => post({ job: { ...job, waitsForStart: true } }),
    warmUp: () => post({ command: WARM_UP }),
    start: () => post({ command: GO }),
    reply: (reply) => post({ command: JSON.stringify(reply) }),
    stop: () => end({ kind: 'stopped', output: '' }),
    ended,
  };
}
