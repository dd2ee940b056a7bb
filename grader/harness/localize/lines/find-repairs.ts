import type { Reproducer } from '../cause/trials.ts';
import type { FailedTest } from './case-log.ts';
import type { Experiments } from './experiments.ts';
import type { Intervention, ProbeHit } from './probes.ts';

/** Test cases against which an intervention is checked. */
export interface Sample {
  readonly failing: readonly Reproducer[];
  readonly passing: readonly Reproducer[];
}

/** An intervention with which the counterexample passes, and which breaks no passing case of the sample. */
export interface Repair extends Intervention {
  /** How many failing cases it fixes, including the counterexample. The others may have bugs of their own. */
  readonly fixedCaseCount: number;
}

/** The budget in node steps. Only long cluster runs exhaust it. */
const WORK_MAX = 20_000;

/** Tries the interventions in order until the budget is spent, and returns those that are repairs. */
export async function findRepairs(
  experiments: Experiments,
  { failure, reproduce, unshrunk }: FailedTest,
  interventions: readonly Intervention[],
  sample: Sample,
): Promise<readonly Repair[]> {
  // Doing nothing satisfies every invariant, so the repair of a run means little unless passing cases can refute it.
  if (!failure.rows && sample.passing.length === 0) return [];
  const limit = experiments.work + WORK_MAX;
  const repairs: Repair[] = [];
  const passing = [...sample.passing];
  const breaksPassingCase = async (intervention: Intervention): Promise<boolean> => {
    for (const [i, other] of passing.entries()) {
      if (await experiments.passes(other, intervention)) continue;
      // A row that refuted one intervention is likely to refute the next. Runs stay last, because they are slow.
      if (!(await experiments.baseline(other)).outcome.run) passing.unshift(...passing.splice(i, 1));
      return true;
    }
    return false;
  };
  for (const intervention of interventions) {
    if (experiments.work > limit) break;
    if (!(await experiments.passes(reproduce, intervention)) || (await breaksPassingCase(intervention))) continue;
    if (unshrunk && !(await confirmsRepair(experiments, unshrunk, intervention))) continue;
    let fixedCaseCount = 1;
    for (const other of sample.failing)
      if (other !== reproduce && (await experiments.passes(other, intervention))) fixedCaseCount++;
    repairs.push({ ...intervention, fixedCaseCount });
  }
  return repairs;
}

/**
 * A shrunk run passes as soon as any of its steps is disabled, so the original must confirm the repair. It may go on to
 * violate another invariant, because of another bug, but it must not stall.
 */
async function confirmsRepair(
  experiments: Experiments,
  unshrunk: Reproducer,
  intervention: Intervention,
): Promise<boolean> {
  const before = (await experiments.baseline(unshrunk)).outcome;
  const { failure, breaksInvariant } = await experiments.intervene(unshrunk, intervention);
  return failure === undefined || (failure !== before.failure && breaksInvariant === true);
}

/**
 * Returns the hit at which a repair makes the difference, by bisection over `log`: the case fails if the repair stops
 * just before it. Returns the last hit if later ones need the repair as well.
 */
export async function findDecisiveHit(
  experiments: Experiments,
  reproduce: Reproducer,
  repair: Intervention,
  log: readonly ProbeHit[],
): Promise<ProbeHit | undefined> {
  const hits = log.filter((hit) => hit.probe === repair.probe);
  let [low, high] = [0, hits.length - 1];
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (await experiments.passes(reproduce, { ...repair, until: hits[middle]?.nth ?? 0 })) high = middle;
    else low = middle + 1;
  }
  return hits[low];
}
