import type { ExecutionGraph, Step } from '../chain/execution-graph.ts';
import type { ReachedLink } from '../chain/link.ts';
import type { Recording } from '../recorder/recording.ts';
import { fallThroughsAt, removalsInLoopAt, returnsInLoopAt } from './control-slips.ts';
import type { Correction } from '../recorder/correct-value.ts';
import { replicatedTimesAt, staleReadsAt } from './state-slips.ts';
import type { Suspect } from './slip.ts';
import { falsyValuesIn, orderedUndefinedIn, pitfallsIn, postfixValuesIn } from './value-slips.ts';

/*
 * A wrong name is worse than none, and most of these constructs are often right. So a suspect must have happened in
 * the recorded failure, and the wrong fact must depend on it. The failure must also vanish in a trial with its
 * correction.
 */

const TRIALS_MAX = 4;
/** Any change may send a cluster run another way, so there even a trial counts only for a step this near to the fact. */
const DISTANCE_MAX = 4;

export interface SlipSearch {
  readonly lastTurn: number;
  readonly isExample: boolean;
  /** The local name of the function that the reference's trials blame, if any. */
  readonly faultyFunction?: string | undefined;
  /** Reruns the failure with corrections. Returns the recording if it then passes. */
  readonly passWith: (corrections: readonly Correction[]) => Promise<Recording | undefined>;
}

/** Returns the slip that explains a failure, if there is one. */
export async function findSlip(
  graph: ExecutionGraph,
  links: readonly ReachedLink[],
  search: SlipSearch,
): Promise<Suspect | undefined> {
  const suspects = listSuspects(graph, links, search);
  const tried: Suspect[] = [];
  for (const suspect of suspects) {
    if (tried.length === TRIALS_MAX || tried.some((other) => isSameSlip(other, suspect))) continue;
    tried.push(suspect);
    const corrections = suspects
      .filter((other) => isSameSlip(other, suspect))
      .map(({ slip, correction }) => ({ kind: slip.kind, ...correction }));
    const passing = await search.passWith([...new Map(corrections.map((one) => [one.slot, one])).values()]);
    if (passing && (!suspect.repeats || runsMoreOften(suspect.repeats, passing, graph))) return suspect;
  }
  return undefined;
}

/** Lists the suspects, those that are nearest to the fact first. */
function listSuspects(
  graph: ExecutionGraph,
  all: readonly ReachedLink[],
  { lastTurn, isExample, faultyFunction }: SlipSearch,
): readonly Suspect[] {
  const links = isExample ? all : all.filter(({ distance }) => distance <= DISTANCE_MAX);
  const steps = graph.steps.filter(({ turn }) => turn <= lastTurn);
  // A correction elsewhere may only steer the case past the real fault.
  const mayBeFaulty = ({ statement, caller }: Step): boolean =>
    [undefined, statement.function].includes(faultyFunction) || (caller !== undefined && mayBeFaulty(caller));
  const near = links.flatMap((link) => {
    const { step, skipped } = link;
    const oftenRight = [
      ...orderedUndefinedIn(step, skipped !== undefined),
      ...falsyValuesIn(graph, step),
      ...postfixValuesIn(graph, step),
      ...staleReadsAt(graph, step),
    ];
    return [
      ...pitfallsIn(step),
      ...returnsInLoopAt(graph, link),
      // In a run, these must also be the guard that kept something from happening.
      ...oftenRight.filter(() => (isExample || skipped) && mayBeFaulty(step)),
      ...replicatedTimesAt(link),
    ];
  });
  // No value leads to a missing `break`, or to a skipped item.
  const roots = new Set(links.map(({ step }) => step.root));
  const ofCalls = steps.filter(({ root }) => roots.has(root));
  const around = ofCalls.flatMap((step) => [...fallThroughsAt(graph, step), ...removalsInLoopAt(graph, step)]);
  // An example's trial also proves a dependence that runs through supplied code, where the links end.
  const unlinked = (isExample ? ofCalls : []).flatMap((step) => [...pitfallsIn(step), ...falsyValuesIn(graph, step)]);
  return [...near, ...around, ...unlinked];
}

/** One value may be tested wrongly on several lines. */
function isSameSlip({ slip: a }: Suspect, { slip: b }: Suspect): boolean {
  return a.kind === b.kind && a.code === b.code && (a.line === b.line || a.kind === 'falsy-value');
}

function runsMoreOften({ statement, turn, times }: Step, { executions }: Recording, graph: ExecutionGraph): boolean {
  return executions.some(
    (one) => graph.statements[one.statement] === statement && one.turn === turn && one.times > times,
  );
}
