import { operandOf, type Step } from '../chain/execution-graph.ts';
import { chooseLines, type ChainLine, type Dependences } from '../chain/find-chain.ts';
import type { Lead } from '../chain/start-links.ts';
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
 * vanish in a trial with that correction. Any other suspect must be on the chain that is shown.
 */

const TRIALS_MAX = 4;
/** Any change may send a cluster run another way, so there a trial counts only for a step this near to the fact. */
const COST_IN_RUN_MAX = 4;

export interface SlipSearch {
  readonly leads: readonly Lead[];
  readonly isExample: boolean;
  /** Reruns the failure with corrections. Returns the recording if it then passes. */
  readonly passWith: (corrections: readonly Correction[]) => Promise<Recording | undefined>;
}

/** Returns the slip that explains a failure, if there is one. */
export async function findSlip(dependences: Dependences, search: SlipSearch): Promise<Suspect | undefined> {
  const suspects = listSuspects(dependences, search);
  const tried: Suspect[] = [];
  for (const suspect of suspects) {
    if (!suspect.correction) return suspect;
    if (tried.length === TRIALS_MAX || tried.some((other) => isSameSlip(other, suspect))) continue;
    tried.push(suspect);
    const corrections = suspects.filter((other) => isSameSlip(other, suspect)).flatMap((one) => one.correction ?? []);
    const passing = await search.passWith([...new Map(corrections.map((one) => [one.slot, one])).values()]);
    if (passing && (!suspect.repeats || runsMoreOften(suspect.repeats, passing, dependences))) return suspect;
  }
  return undefined;
}

/** Lists the suspects, those that are nearest to the fact first. */
function listSuspects(dependences: Dependences, { leads, isExample }: SlipSearch): readonly Suspect[] {
  const { graph, end } = dependences;
  const links = dependences.links.filter(({ cost }) => isExample || cost <= COST_IN_RUN_MAX);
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
      ...oftenRight.filter(({ correction }) => isExample || !correction || skipped),
      ...replicatedTimesAt(link),
    ];
  });
  // No value leads to a missing `break`, to a skipped item, or to an entry that was never stored.
  const roots = new Set(links.map(({ step }) => step.root));
  const ofCalls = graph.steps.filter(({ root, index }) => index <= end && roots.has(root));
  const around = ofCalls.flatMap((step) => [...fallThroughsAt(graph, step), ...removalsInLoopAt(graph, step)]);
  // An example's trial also proves a dependence that runs through supplied code, where the links end.
  const unlinked = (isExample ? ofCalls : []).flatMap((step) => [...pitfallsIn(step), ...falsyValuesIn(graph, step)]);
  const lost = graph.steps.filter((step) => step.index <= end && isLostEntry(step, dependences)).flatMap(pitfallsIn);
  let chain: readonly ChainLine[] | undefined;
  const isShown = ({ step, slip }: Suspect): boolean =>
    (chain ??= chooseLines(dependences)).some(
      (one) => one.line === slip.line && (one.step === step || one.step === step.caller),
    );
  return [
    ...leads.flatMap((lead) => (lead.source === 'check' ? changesAfterPersist(graph, lead) : [])).filter(isShown),
    ...near.filter((suspect) => suspect.correction ?? isShown(suspect)),
    ...around,
    ...unlinked.filter(({ correction }) => correction),
    ...lost,
  ];
}

/** Whether a step used brackets on a Map or Set that a step near the fact then read. */
function isLostEntry(step: Step, { links }: Dependences): boolean {
  if (step.pitfall?.kind !== 'brackets-on-collection') return false;
  const paths = expressionsOf(step)
    .filter(({ kind }) => kind === 'lookup')
    .flatMap((lookup) => operandsOf(lookup).slice(0, 1))
    .map((collection) => operandOf(step, collection)?.path?.join());
  return links.some(
    ({ step: reader, cost }) =>
      cost <= COST_IN_RUN_MAX &&
      reader.node === step.node &&
      reader.index > step.index &&
      reader.operands.some(({ path }) => path && paths.includes(path.join())),
  );
}

/** One value may be tested wrongly on several lines. */
function isSameSlip({ slip: a }: Suspect, { slip: b }: Suspect): boolean {
  return a.kind === b.kind && a.code === b.code && (a.line === b.line || a.kind === 'falsy-value');
}

function runsMoreOften({ statement, turn, times }: Step, { executions }: Recording, { graph }: Dependences): boolean {
  return executions.some(
    (one) => graph.statements[one.statement] === statement && one.turn === turn && one.times > times,
  );
}
