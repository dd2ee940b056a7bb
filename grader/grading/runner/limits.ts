import type { HostLimits } from '../isolate/host-process.ts';
import type { WatchdogLimits } from '../isolate/watchdog.ts';

/**
 * The resource limits of a grading run. `startMsMax` applies until the first test begins, and
 * `heartbeatTimeoutMs` after that. In isolation, the submission runs in a separate process, the code host, instead of in the
 * process that runs the suites.
 */
export interface Limits extends WatchdogLimits {
  /** Timeout for a hung child's report of where it hangs. */
  readonly hangReportMsMax: number;
  readonly heapMbMax: number;
  /** Resident memory of the suite process, including buffers. */
  readonly residentMbMax: number;
  /** For stdout and stderr combined. */
  readonly outputBytesMax: number;
  /** In isolation: the submission's CPU time per test. It scales up for more than 50 seeds. */
  readonly testMsMax: number;
  /** In isolation: resident memory of the code host. */
  readonly hostMbMax: number;
  /** After this many crashes or exceeded limits, a submission's remaining tests are skipped. */
  readonly abnormalExitsMax: number;
}

export const defaultLimits: Limits = {
  startMsMax: 60_000,
  heartbeatTimeoutMs: 10_000,
  hangReportMsMax: 5000,
  heapMbMax: 1024,
  residentMbMax: 2048,
  outputBytesMax: 1024 * 1024,
  testMsMax: 120_000,
  hostMbMax: 512,
  abnormalExitsMax: 4,
};

const SEEDS_PER_TIME_BUDGET = 50;
/** Extra time for the suite process to check the code host's replies. */
const SUITE_GRACE_MS = 10_000;

/** The limits of an isolated code host. */
export function codeHostLimits(
  { startMsMax, heartbeatTimeoutMs, testMsMax, hostMbMax, outputBytesMax, abnormalExitsMax }: Limits,
  seeds: number | null,
): HostLimits {
  const scale = Math.max(1, Math.ceil((seeds ?? 1) / SEEDS_PER_TIME_BUDGET));
  return {
    startMsMax,
    heartbeatTimeoutMs,
    testMsMax: testMsMax * scale,
    residentMbMax: hostMbMax,
    outputBytesMax,
    abnormalExitsMax,
  };
}

/** The limits of the suite process. In isolation its timeout is longer, so that the code host times out first. */
export function suiteProcessLimits(limits: Limits, isIsolated: boolean): Limits {
  return isIsolated ? { ...limits, heartbeatTimeoutMs: limits.heartbeatTimeoutMs + SUITE_GRACE_MS } : limits;
}
