import { defaultClusterLimits } from '../cluster/process-cluster.ts';

/**
 * The lessons' election timeouts suit the simulator. A real server can spend that long on one snapshot. So the servers'
 * clocks run this many times slower, and a slow step causes no election.
 */
const SLOWDOWN_MIN = 3;
const BYTES_PER_SCALE = 500_000;
const SCALE_MAX = 5;

/** Chooses the timing for a task's servers, whose largest file has this size. Larger stores get more time. */
export function chooseStoreTiming(bytes: number) {
  const scale = Math.min(SCALE_MAX, 1 + Math.floor(bytes / BYTES_PER_SCALE));
  const { timeoutMs, progressMsMax, initMsMax } = defaultClusterLimits;
  return {
    slowdown: SLOWDOWN_MIN * scale,
    limits: { timeoutMs: timeoutMs * scale, progressMsMax: progressMsMax * scale, initMsMax: initMsMax * SLOWDOWN_MIN },
  };
}
