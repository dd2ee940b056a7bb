import type { ProcessUsage } from './process-usage.ts';

/** A process counts as idle if its CPU time is below this fraction of the time limit. Reporting usage takes less. */
const IDLE_SHARE = 0.05;
/**
 * The most time that one poll counts. A longer gap means that the machine slept or stalled. That is not the process's
 * idle time, nor its CPU time, although a virtual machine charges a stall to whichever process was running.
 */
const POLL_GAP_MS_MAX = 1000;

/**
 * Limits on the CPU time between heartbeats, which is independent of machine load. For a process that is idle and not
 * waiting for a CPU, they apply to wall-clock time.
 */
export interface WatchdogLimits {
  /** The limit during startup, which is never charged to the learner. */
  readonly startMsMax: number;
  /** The maximum time without a heartbeat after startup. */
  readonly heartbeatTimeoutMs: number;
}

export interface Watchdog {
  /** The timeout applies only while the watchdog is armed. */
  readonly setArmed: (isWaiting: boolean) => void;
  readonly isArmed: () => boolean;
  /** Records a heartbeat. `endsStartup` is false while the process is still starting. */
  readonly recordHeartbeat: (endsStartup: boolean) => void;
  /** Must be polled. A heartbeat restarts the timeout at the next poll. */
  readonly hasTimedOut: () => boolean;
}

/** Creates a watchdog that distinguishes a hung process from one slowed down by a busy machine. */
export function createWatchdog(
  usage: Pick<ProcessUsage, 'cpuTimeMs' | 'isRunnable'>,
  { startMsMax, heartbeatTimeoutMs }: WatchdogLimits,
): Watchdog {
  let isArmed = false;
  let hasStarted = false;
  /** Defers the reset to the next poll, because reading the CPU time on every heartbeat would be too slow. */
  let needsReset = true;
  let isOverdue = false;
  let heartbeatCpuMs = 0;
  let lastActive = { atMs: 0, cpuMs: 0 };
  let lastPollMs = performance.now();
  let awakeMs = 0;
  let reportedCpuMs = 0;
  let countedCpuMs = 0;
  const readCpuMs = (): number => {
    const previousMs = reportedCpuMs;
    reportedCpuMs = usage.cpuTimeMs();
    countedCpuMs += Math.min(reportedCpuMs - previousMs, POLL_GAP_MS_MAX);
    return countedCpuMs;
  };
  const exceedsLimit = (): boolean => {
    const msMax = hasStarted ? heartbeatTimeoutMs : startMsMax;
    const now = { atMs: awakeMs, cpuMs: readCpuMs() };
    if (now.cpuMs - heartbeatCpuMs > msMax) return true;
    if (now.cpuMs - lastActive.cpuMs > msMax * IDLE_SHARE) lastActive = now;
    return now.atMs - lastActive.atMs > msMax && !usage.isRunnable();
  };
  return {
    setArmed: (isWaiting) => {
      if (isWaiting && !isArmed) needsReset = true;
      isArmed = isWaiting;
    },
    isArmed: () => isArmed,
    recordHeartbeat: (endsStartup) => {
      hasStarted ||= endsStartup;
      needsReset = true;
    },
    hasTimedOut: () => {
      const nowMs = performance.now();
      awakeMs += Math.min(nowMs - lastPollMs, POLL_GAP_MS_MAX);
      lastPollMs = nowMs;
      if (needsReset) {
        heartbeatCpuMs = readCpuMs();
        lastActive = { atMs: awakeMs, cpuMs: heartbeatCpuMs };
        needsReset = false;
      }
      // Require two consecutive overdue polls, so that a busy caller can first read any buffered heartbeats.
      const wasOverdue = isOverdue;
      isOverdue = isArmed && exceedsLimit();
      return wasOverdue && isOverdue;
    },
  };
}
