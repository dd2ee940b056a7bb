import type { Milliseconds } from '../../harness/node/node.ts';

/** A real-time clock and timers, replaceable in tests. */
export interface RealTime {
  /** Whole milliseconds on a monotonic clock that keeps running across process restarts. */
  now(): Milliseconds;
  /** Schedules a callback and returns a function that cancels it. */
  after(ms: Milliseconds, run: () => void): () => void;
}

/** `setTimeout` fires immediately for longer delays. */
const TIMER_MS_MAX = 2 ** 31 - 1;

export const realTime: RealTime = {
  now: () => Number(process.hrtime.bigint() / 1_000_000n),
  after: (ms, run) => {
    const timer = setTimeout(run, Math.min(ms, TIMER_MS_MAX));
    return () => clearTimeout(timer);
  },
};

export interface SlowClock {
  /** The number of real milliseconds per millisecond of this clock. */
  readonly slowdown: number;
  /** When the clock agrees with real time. Restarted servers share it, so that their time never goes backwards. */
  readonly originMs: Milliseconds;
}

/** Slows the clock and the timers alike, so that leases stay safe. */
export function slowTime({ slowdown, originMs }: SlowClock): RealTime {
  return {
    now: () => originMs + Math.floor((realTime.now() - originMs) / slowdown),
    after: (ms, run) => realTime.after(ms * slowdown, run),
  };
}
