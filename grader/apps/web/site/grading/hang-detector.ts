import type { WorkClock } from './work-clock.ts';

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
