import { operandOf, type ExecutionGraph, type Step } from '../chain/execution-graph.ts';
import type { Lead } from '../chain/find-leads.ts';
import type { ReachedLink } from '../chain/link.ts';
import type { Recording } from '../path/recording.ts';
import { operandsOf } from '../path/statements.ts';
import { fallThroughsAt, removalsInLoopAt, returnsInLoopAt } from './control-slips.ts';
import type { Correction } from './correct-value.ts';
import { changesAfterPersist, replicatedTimesAt, staleReadsAt } from './state-slips.ts';
import { expressionsOf, type Suspect } from './suspect.ts';
import { falsyValuesIn, orderedUndefinedIn, pitfallsIn, postfixValuesIn } from './value-slips.ts';

/*
 * A wrong name is worse than none, and most of these constructs are often right. So a suspect must have happened in
 * the recorded failure, and the wrong fact must depend on it. If the recorder can correct it, the failure must also
 * vanish in a trial with that correction. Any other suspect must be near the fact.
 */

const TRIALS_MAX = 4;
/** Any change may send a cluster run another way, so there even a trial counts only for a step this near to the fact. */
const DISTANCE_MAX = 4;

export interface SlipSearch {
  /** The lead that has the check's wrong fact, if any. */
  readonly fact: Lead | undefined;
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
    if (!suspect.correction) return suspect;
    if (tried.length === TRIALS_MAX || tried.some((other) => isSameSlip(other, suspect))) continue;
    tried.push(suspect);
    const corrections = suspects.filter((other) => isSameSlip(other, suspect)).flatMap((one) => one.correction ?? []);
    const passing = await search.passWith([...new Map(corrections.map((one) => [one.slot, one])).values()]);
    if (passing && (!suspect.repeats || runsMoreOften(suspect.repeats, passing, graph))) return suspect;
  }
  return undefined;
}

/** Lists the suspects, those that are nearest to the fact first. */
function listSuspects(
  graph: ExecutionGraph,
  all: readonly ReachedLink[],
  { fact, lastTurn, isExample, faultyFunction }: SlipSearch,
): readonly Suspect[] {
  const nearLinks = all.filter(({ distance }) => distance <= DISTANCE_MAX);
  const links = isExample ? all : nearLinks;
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
      ...oftenRight.filter(({ correction }) => (isExample || !correction || skipped) && mayBeFaulty(step)),
      ...replicatedTimesAt(link),
    ];
  });
  // No value leads to a missing `break`, to a skipped item, or to an entry that was never stored.
  const roots = new Set(links.map(({ step }) => step.root));
  const ofCalls = steps.filter(({ root }) => roots.has(root));
  const around = ofCalls.flatMap((step) => [...fallThroughsAt(graph, step), ...removalsInLoopAt(graph, step)]);
  // An example's trial also proves a dependence that runs through supplied code, where the links end.
  const unlinked = (isExample ? ofCalls : []).flatMap((step) => [...pitfallsIn(step), ...falsyValuesIn(graph, step)]);
  const lost = steps.filter((step) => isLostEntry(step, nearLinks)).flatMap(pitfallsIn);
  const isNear = ({ step }: Suspect): boolean => nearLinks.some((link) => [step, step.caller].includes(link.step));
  return [
    ...(fact ? changesAfterPersist(graph, fact).filter(isNear) : []),
    ...near.filter((suspect) => suspect.correction ?? isNear(suspect)),
    ...around,
    ...unlinked.filter(({ correction }) => correction),
    ...lost,
  ];
}

/** Whether a step used brackets on a Map or Set that a step near the fact then read. */
function isLostEntry(step: Step, links: readonly ReachedLink[]): boolean {
  if (step.pitfall?.kind !== 'brackets-on-collection') return false;
  const paths = expressionsOf(step)
    .filter(({ kind }) => kind === 'lookup')
    .flatMap((lookup) => operandsOf(lookup).slice(0, 1))
    .map((collection) => operandOf(step, collection)?.path?.join());
  return links.some(
    ({ step: reader }) =>
      reader.node === step.node &&
      reader.index > step.index &&
      reader.operands.some(({ path }) => path && paths.includes(path.join())),
  );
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
