import { conditionHolds } from '../cluster/condition.ts';
import type { ObservedRun, Reaction, Reactions } from '../cluster/reactions.ts';
import type { Scenario } from '../cluster/scenario.ts';
import { fastDisk } from '../disk/disk.ts';
import type { NodeId } from '../node/node.ts';
import type { TraceEvent } from '../trace/events.ts';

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
