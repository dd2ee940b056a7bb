import type { WatchdogLimits } from './watchdog.ts';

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
