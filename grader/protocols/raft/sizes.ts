import type { Scenario } from '../../harness/cluster/scenario.ts';
import { CLUSTER_SIZES, LARGE_COUNTS, type SizeTable } from '../../harness/suite/fuzz/sizes.ts';
import { sizedScenario, type SizedRunOptions } from './sized-run.ts';
import type { RaftSize } from './sized-setup.ts';

const axes = {
  servers: CLUSTER_SIZES,
  /** The log that the largest minority has on disk after a crash, compared with the next leader's (Raft Fig. 7). */
  shape: ['matching', 'longer', 'short', 'conflicting'],
  /** The number of entries by which that log differs. With a matching log, they remain to be committed and applied. */
  lag: LARGE_COUNTS,
  /** When that minority crashes once more. */
  crash: ['never', 'before the election', 'before the commands', 'after each write'],
  /** The number of commands that the new leader gets at once. A burst can't be built as a state, so 1,100 is missing. */
  commands: [0, 1, 10, 130],
  /** The number of entries between a request in the log and its retry. */
  retryAfter: ['no retry', ...LARGE_COUNTS],
  /** Who sends those commands and entries. With `many`, each has a client of its own. */
  clients: ['one', 'many'],
} as const;

interface RaftSizeOptions extends SizedRunOptions {
  /** Selects combinations that show the task's code nothing new. */
  readonly excludes?: (size: RaftSize) => boolean;
}

/** Builds Raft's table for a task's node. Each task narrows it to what its code can meet. */
export function raftSizes(checkers: readonly string[], options: RaftSizeOptions = {}): SizeTable<typeof axes> {
  return {
    axes,
    checkers,
    isPossible: (size) => isReachable(size) && isAffordable(size) && !options.excludes?.(size),
    scenarioAt: (size) => sizedScenario(size, options),
    costOf: longestLogIn,
  };
}

function longestLogIn({ start = {} }: Scenario): number {
  return Math.max(...Object.values(start).map(({ log }) => (log as readonly unknown[]).length));
}

function isReachable({ servers, shape, crash, commands, retryAfter, clients }: RaftSize): boolean {
  if (clients === 'many' && commands < 2 && retryAfter === 'no retry') return false;
  if (servers === 1) return shape === 'matching' && crash === 'never';
  // A leader of two needs its follower's vote, and commits nothing without it.
  if (servers === 2) return ['matching', 'short'].includes(shape) && ['never', 'after each write'].includes(crash);
  return true;
}

/**
 * Keeps quadratic work in small clusters, and apart from other such work. A leader may resend all unconfirmed entries
 * with each probe and each command, and the simulator compares a server's log and sessions after each step.
 */
function isAffordable({ servers, shape, lag, commands, retryAfter }: RaftSize): boolean {
  const hasLongLog = retryAfter === 1100 || (lag === 1100 && (shape === 'matching' || shape === 'short'));
  if (commands === 130 && (servers > 3 || hasLongLog)) return false;
  if (retryAfter === 1100 && servers > 1) return false;
  return lag < 1100 || shape !== 'short' || servers === 3;
}
