import type { Schedule } from '../../../../harness/cluster/schedule.ts';
import type { Workload } from '../../../../learning/play/autopilot.ts';

/** The packed script of the worker that runs the reference Raft. */
export const RAFT_ENGINE_ASSET = 'raft-engine.bin';

/** Raft up to task 6: it replies to clients, and its logs have neither no-ops nor snapshots. */
export const RAFT_PART = 'live';

/** Nothing happens except what the servers and the reader do. */
export const NO_WORKLOAD: Workload = { hasRequests: false, hasFaults: false };

/** Returns the steps that start the servers. Unlike `initialSchedule`, it needs no registered protocol. */
export function startSteps(serverCount: number): Schedule {
  return Array.from({ length: serverCount }, (_, i) => ({
    id: i + 1,
    at: 0,
    choice: { do: 'start', node: `S${i + 1}` },
  }));
}
