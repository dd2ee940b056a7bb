import type { ObservedRun, Reaction, Reactions } from '../../cluster/reactions.ts';
import type { Scenario, Workload } from '../../cluster/scenario.ts';
import { conditionHolds } from '../../cluster/script-step.ts';
import { fastDisk } from '../../disk/disk.ts';
import type { NodeId } from '../../node/node.ts';
import type { TraceEvent } from '../../trace/events.ts';

export interface CrashPlan {
  /** The server that crashes. */
  readonly node: NodeId;
  /** Runs after the restart, and requires that the server continues correctly. So does the scenario's final phase. */
  readonly recovery?: Reactions;
}

/** Limits the number of runs for code that writes periodically. */
const WRITES_MAX = 40;
/** Longer than a write on any slowed disk. */
const WRITE_MS_MAX = 60_000;

/**
 * Builds scenarios in which each write of a server is the last before a crash, even the first of two in one handler.
 * `traces` are runs of `scenario` itself, and tell how often the code writes. The crash ends the scenario's script and
 * reactions, and the server restarts at once.
 *
 * Each write has two scenarios: the effects that wait for it are emitted, or they are lost. Judge what the server does
 * after its restart, and not its disk, because correct code may repair its state when it starts.
 */
export function crashesAfterWrites(
  scenario: Scenario,
  traces: readonly (readonly TraceEvent[])[],
  plan: CrashPlan,
): readonly Scenario[] {
  const count = Math.min(WRITES_MAX, Math.max(0, ...traces.map((events) => countWrites(events, plan.node))));
  return Array.from({ length: count }, (_, i) => i + 1).flatMap((write) =>
    [false, true].map((losesEffects) => crashAfterWrite(scenario, plan, write, losesEffects)),
  );
}

function crashAfterWrite(
  { script = [], reactions, situations: _situations, ...scenario }: Scenario,
  { node, recovery }: CrashPlan,
  write: number,
  losesEffects: boolean,
): Scenario {
  const { writeMsMin, writeMsMax } = { ...fastDisk, ...scenario.disk };
  return {
    ...scenario,
    name: `${scenario.name}; ${node} crashes after its write no. ${write}${losesEffects ? ', before it sends anything more' : ''}`,
    // A write that takes no time could begin and end within one step of the script.
    disk: { writeMsMin: Math.max(1, writeMsMin), writeMsMax: Math.max(1, writeMsMax) },
    *reactions(run) {
      const hasBegun = (): boolean => countWrites(run.events, node) >= write;
      yield* interrupted(run, script, hasBegun);
      if (reactions && !hasBegun()) yield* interrupted(run, reactions(run), hasBegun);
      if (hasBegun()) yield* finishWrite(run, node, losesEffects);
      yield { do: 'crash', node };
      yield { do: 'restart', node };
      if (recovery) yield* recovery(run);
    },
  };
}

/** Performs the steps until `isDue`, which also ends any wait. */
function* interrupted(run: ObservedRun, steps: Iterable<Reaction>, isDue: () => boolean): Iterable<Reaction> {
  if (isDue()) return;
  for (const step of steps) {
    if (step.do === 'wait') yield { do: 'await', isReached: isDue, withinMs: step.ms };
    else if (step.do === 'await') yield { ...step, isReached: () => isDue() || step.isReached() };
    else if (step.do === 'until') {
      const holds = (): boolean => step.all.every((one) => conditionHolds(one, run.state(one.node) ?? {}));
      yield { do: 'await', isReached: () => isDue() || holds(), withinMs: step.withinMs };
      if (!isDue()) yield { ...step, do: 'expect' };
    } else yield step;
    if (isDue()) return;
  }
}

/** Runs until the write in progress is on the disk. */
function* finishWrite({ events }: ObservedRun, node: NodeId, losesEffects: boolean): Iterable<Reaction> {
  const firstNew = events.length;
  if (losesEffects) yield { do: 'crash', node, afterEffects: 0 };
  const isWritten = (): boolean =>
    events.slice(firstNew).some((event) => event.kind === 'written' && event.node === node);
  yield { do: 'await', isReached: isWritten, withinMs: WRITE_MS_MAX };
}

/** Counts the writes that the node has begun. */
function countWrites(events: readonly TraceEvent[], node: NodeId): number {
  return events.filter((event) => event.kind === 'leave' && event.node === node && event.departure.kind === 'persist')
    .length;
}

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
