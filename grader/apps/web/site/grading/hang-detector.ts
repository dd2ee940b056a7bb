import { blobUrlOf } from '../../play/script-url.ts';

const POLL_MS = 200;
/** Heartbeats are several times as frequent, so an ordinary grading starts no clock. */
const CLOCK_DELAY_MS = 1000;

export interface HangDetector {
  /** The first heartbeat starts the timeout, and each later one restarts it. */
  readonly recordHeartbeat: () => void;
  readonly stop: () => void;
}

/** Calls `onHang` after `timeoutMs` without a heartbeat, both in real time and by a work clock. */
export function createHangDetector(timeoutMs: number, startClock: () => WorkClock, onHang: () => void): HangDetector {
  let poll: ReturnType<typeof setInterval> | undefined;
  let clock: WorkClock | undefined;
  // Counting polls leaves out the time that the tab sleeps.
  let silentMs = 0;
  const reset = (): void => {
    clock?.stop();
    clock = undefined;
    silentMs = 0;
  };
  const stop = (): void => {
    clearInterval(poll);
    reset();
  };
  const check = (): void => {
    silentMs += POLL_MS;
    if (silentMs < CLOCK_DELAY_MS) return;
    clock ??= startClock();
    if (Math.min(silentMs, CLOCK_DELAY_MS + clock.elapsedMs()) < timeoutMs) return;
    stop();
    onHang();
  };
  return {
    recordHeartbeat: () => {
      reset();
      poll ??= setInterval(check, POLL_MS);
    },
    stop,
  };
}

/** What one unit of work counts for. It takes about 85 ms on a slow server core. */
const UNIT_MS = 100;

/** Copies and serialises small objects, as a simulation does, and posts a message after each unit. */
const SCRIPT = `
let log = Array.from({ length: 50 }, (_, index) => ({ index, term: 1, command: 'x' + index }));
for (;;) {
  for (let i = 0; i < 1000; i++) log = JSON.parse(JSON.stringify(log.map((entry) => ({ ...entry, term: i }))));
  postMessage(null);
}`;

let scriptUrl: string | undefined;

export interface WorkClock {
  readonly elapsedMs: () => number;
  readonly stop: () => void;
}

/**
 * Estimates another worker's CPU time, which browsers don't reveal, by counting the work that a new worker gets done.
 * A slow or busy device slows both down alike. The clock occupies a core until it is stopped.
 */
export function startWorkClock(): WorkClock {
  const worker = new Worker((scriptUrl ??= blobUrlOf(SCRIPT)));
  let elapsedMs = 0;
  worker.onmessage = () => (elapsedMs += UNIT_MS);
  // Without the worker, only the caller's other limits apply.
  worker.onerror = () => (elapsedMs = Infinity);
  return { elapsedMs: () => elapsedMs, stop: () => worker.terminate() };
}
