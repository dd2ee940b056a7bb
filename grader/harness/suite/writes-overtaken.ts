import type { Scenario, Workload } from '../cluster/scenario.ts';

/**
 * Returns scenarios with slow writes and very frequent elections or retries, so that anything a handler checks before
 * awaiting a write is soon stale. Correct solutions need not make progress here, so check only safety. For Raft, call
 * `writesOvertaken('election', command)` and check `ROLES`, which fails long before data is lost.
 */
export function writesOvertaken(timer: 'election' | 'retry', command: Workload['command']): readonly Scenario[] {
  const contention = timer === 'election' ? 'one election after the other' : 'one ballot after the other';
  const common = { servers: 3, ...(timer === 'retry' && { clients: 2 }) };
  const network = { delayMsMax: 3, loss: 0.1, duplication: 0.2, late: 0.2 };
  return [
    {
      ...common,
      name: `slow disks, and ${contention}`,
      disk: { writeMsMax: 50 },
      network: { ...network, lateMsMax: 200 },
      faults: { kinds: [timer], episodes: 14, forMs: 800 },
      workload: { everyMs: 30, command },
    },
    {
      ...common,
      name: `slow disks, pauses, partitions, and ${contention}`,
      disk: { writeMsMax: 15 },
      network: { ...network, lateMsMax: 40 },
      faults: { kinds: [timer, timer, 'pause', 'isolate', 'slow-disk'], episodes: 16, forMs: 800 },
      workload: { everyMs: 20, command },
    },
  ];
}
