import {
  generateFaults,
  type FaultAction,
  type FaultKind,
  type TimedFault,
} from '../../../harness/fault-injection/fault-schedule.ts';
import { randomFor } from '../../../harness/kernel/random.ts';
import { platform } from '../../../base/system/platform.ts';

/** The average interval between faults, long enough to allow progress. */
const EPISODE_MS = 2500;
/** The initial fault-free period, in which servers start and elect a leader. */
const QUIET_MS = 1000;

/** Kinds are repeated in these lists to make them more likely. */
const networkFaultKinds: readonly FaultKind[] = ['split', 'split', 'isolate', 'isolate', 'one-way', 'flapping'];
const processFaultKinds: readonly FaultKind[] = ['crash', 'crash', 'crash', 'pause'];

/** Generates a run's faults deterministically from its seed. All are healed by the end. */
export function planFaults(seed: number, servers: readonly string[], forMs: number): readonly TimedFault[] {
  if (forMs <= QUIET_MS) return [];
  const networkKinds = servers.length > 2 ? [...networkFaultKinds, 'bridge' as const] : networkFaultKinds;
  const kinds = servers.length > 1 ? [...processFaultKinds, ...networkKinds] : processFaultKinds;
  const episodes = Math.max(1, Math.round(forMs / EPISODE_MS));
  const plan = generateFaults({ kinds, episodes }, servers, QUIET_MS, forMs, randomFor(seed, 'faults'));
  // Remove pauses afterwards, so that a seed's other faults are the same on every system.
  return platform.hasProcessGroups
    ? plan
    : plan.filter(({ action }) => action.do !== 'pause' && action.do !== 'resume');
}

export function describeFault(action: FaultAction): string {
  switch (action.do) {
    case 'crash':
      return `${describeTarget(action.node)} is killed`;
    case 'restart':
      return `${describeTarget(action.node)} restarts`;
    case 'pause':
      return `${describeTarget(action.node)} is paused`;
    case 'resume':
      return `${describeTarget(action.node)} resumes`;
    case 'cut':
      return `cut: ${action.links.map(([from, to]) => `${from}→${to}`).join(' ')}`;
    case 'isolate':
      return `${describeTarget(action.node)} is cut off${{ both: '', in: ' (incoming messages)', out: ' (outgoing messages)' }[action.way]}`;
    case 'heal':
      return 'all links are up';
    case 'timeout':
      return `${describeTarget(action.node)} times out`;
    case 'slow-disk':
    case 'slow-machine':
      return `${describeTarget(action.node)} is slow`;
  }
}

function describeTarget(target: string): string {
  return target === 'leader' ? 'the presumed leader' : target;
}
