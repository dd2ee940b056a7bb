import type { Reproducer } from '../cause/trials.ts';
import type { FailedTest } from './case-log.ts';
import type { Experiments } from './experiments.ts';
import { changesFor } from './interventions.ts';
import type { Intervention, ProbeHit, ProbeReport } from './probes.ts';

/** Test cases against which an intervention is checked. */
export interface Sample {
  readonly failing: readonly Reproducer[];
  readonly passing: readonly Reproducer[];
}

/** An intervention with which the counterexample passes. */
export interface Repair extends Intervention {
  /** From 0 to 1, where 1 means that it fixes every failing case of the sample and breaks no passing one. */
  readonly quality: number;
}

/** An intervention that breaks this many passing cases is not examined further. */
const BROKEN_MAX = 5;
/** The budget in node steps. Only long cluster runs exhaust it. */
const WORK_MAX = 20_000;
const RETRIES_MAX = 3;

/**
 * Returns how strongly each probe's values in this case correlate with failure, from 0 to 1. This is the Ochiai
 * coefficient of spectrum-based fault localization.
 */
export async function measureSuspicion(
  experiments: Experiments,
  reproduce: Reproducer,
  { failing, passing }: Sample,
): Promise<ReadonlyMap<number, number>> {
  const classesIn = async (cases: Iterable<Reproducer>): Promise<readonly ProbeReport['reached'][]> => {
    const all: ProbeReport['reached'][] = [];
    for (const one of cases) all.push((await experiments.baseline(one)).reached);
    return all;
  };
  const [failed, passed] = [await classesIn(new Set([reproduce, ...failing])), await classesIn(passing)];
  const ochiai = (probe: number, valueClass: string): number => {
    const count = (cases: typeof failed): number => cases.filter((one) => one.get(probe)?.includes(valueClass)).length;
    return count(failed) / Math.sqrt(failed.length * (count(failed) + count(passed)));
  };
  return new Map(
    [...(failed[0] ?? [])].map(([probe, classes]) => [probe, Math.max(...classes.map((one) => ochiai(probe, one)))]),
  );
}

/**
 * Lists the interventions that can affect a case. The most promising come first, because long runs allow only a few.
 */
async function listInterventions(
  experiments: Experiments,
  reproduce: Reproducer,
  priorityOf: (probe: number) => number,
): Promise<readonly Intervention[]> {
  const { reached } = await experiments.baseline(reproduce);
  const all = experiments.probes.flatMap((one, probe) => {
    const classes = reached.get(probe);
    const controlsFlow = one.role === 'test' || one.kind === 'statement';
    return (classes ? changesFor(one, classes) : []).map((change) => ({
      probe,
      change,
      priority: priorityOf(probe) + Number((controlsFlow && change !== 'negate') || change === 'no-wait'),
    }));
  });
  return all.sort((a, b) => b.priority - a.priority);
}

/** Tries interventions until the budget is spent, and returns those that make the case pass, best first. */
export async function findRepairs(
  experiments: Experiments,
  { reproduce, unshrunk }: FailedTest,
  priorityOf: (probe: number) => number,
  sample: Sample,
): Promise<readonly Repair[]> {
  // Doing nothing satisfies every invariant, so a repair means little unless passing cases can refute it.
  if (sample.passing.length === 0) return [];
  const limit = experiments.work + WORK_MAX;
  const repairs: Repair[] = [];
  // Reordered so that cases which an intervention broke are tried first for the next one.
  const passing = [...sample.passing];
  const others = sample.failing.filter((other) => other !== reproduce);
  for (const { probe, change } of await listInterventions(experiments, reproduce, priorityOf)) {
    if (experiments.work > limit) break;
    const passes = (one: Reproducer): Promise<boolean> => experiments.passes(one, { probe, change });
    if (!(await passes(reproduce))) continue;
    let [fixed, broken] = [1, 0];
    for (const other of others) if (await passes(other)) fixed++;
    for (const [i, other] of [...passing].entries()) {
      if (await passes(other)) continue;
      passing.unshift(...passing.splice(i, 1));
      if (++broken === BROKEN_MAX) break;
    }
    // A shrunk run passes as soon as any of its steps is disabled. The original also has to make progress.
    if (unshrunk && broken < BROKEN_MAX && !(await passes(unshrunk))) continue;
    repairs.push({ probe, change, quality: fixed / (others.length + 1) / (1 + broken) });
  }
  return repairs.sort((a, b) => b.quality - a.quality);
}

/** Applies another failure's repairs to this case. Those that are not confirmed here count half. */
export async function retryRepairs(
  experiments: Experiments,
  reproduce: Reproducer,
  known: readonly Repair[],
): Promise<readonly Repair[]> {
  const { reached } = await experiments.baseline(reproduce);
  const repairs: Repair[] = [];
  for (const repair of known.filter(({ probe }) => reached.has(probe))) {
    const isConfirmed = repairs.length < RETRIES_MAX && (await experiments.passes(reproduce, repair));
    repairs.push(isConfirmed ? repair : { ...repair, quality: repair.quality / 2 });
  }
  return repairs.sort((a, b) => b.quality - a.quality);
}

/**
 * Returns the hit at which a repair makes the difference, by bisection over `log`: the case fails if the repair stops
 * just before it. Returns the last hit if later ones need the repair as well.
 */
export async function findDecisiveHit(
  experiments: Experiments,
  reproduce: Reproducer,
  { probe, change }: Intervention,
  log: readonly ProbeHit[],
): Promise<ProbeHit | undefined> {
  const hits = log.filter((hit) => hit.probe === probe);
  let [low, high] = [0, hits.length - 1];
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (await experiments.passes(reproduce, { probe, change, until: hits[middle]?.nth ?? 0 })) high = middle;
    else low = middle + 1;
  }
  return hits[low];
}
