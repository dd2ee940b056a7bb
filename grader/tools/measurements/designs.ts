import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { designsIn } from '../../grading/workbook/solutions.ts';
import { simulatedTestNames } from '../../grading/workbook/manifest.ts';
import { mapInBatches } from '../../harness/suite/in-batches.ts';
import type { Variant } from '../../testing/harness/variants.ts';
import { gradeVariants, type Graded } from './grade-variants.ts';
import type { MeasurementContext, Tally } from './measurement.ts';

/** The number of concurrent gradings, the first seed, and the seeds per scenario, which the gradings share. */
export interface MachineLoad {
  readonly concurrency: number;
  readonly firstSeed: number;
  readonly sampleSeeds: number;
}

/** Overloads the machine, to check that contention doesn't make correct code fail. */
export const BUSY: MachineLoad = { concurrency: 20, firstSeed: 1_000_000, sampleSeeds: 40 };
/** Runs one grading per processor. */
export const IDLE: MachineLoad = { concurrency: availableParallelism(), firstSeed: 2_000_000, sampleSeeds: 100 };
/** Seeds per scenario in a complete measurement. */
const COMPLETE_SEEDS = 1000;

/** Returns a task's correct designs, starting with the reference. */
export function correctDesigns(root: string, task: string): readonly Variant[] {
  return [...(designsIn(root, task) ?? [])].map(([name, file]) => ({ name, task, code: readFileSync(file, 'utf8') }));
}

/** Measures how often a task's designs fail under the given load, on seeds that the suites were not developed with. */
export async function measureDesigns(
  { root, task: { id }, isSample }: MeasurementContext,
  { concurrency, firstSeed, sampleSeeds }: MachineLoad,
): Promise<Tally> {
  const designs = correctDesigns(root, id);
  const count = concurrency * Math.ceil(designs.length / concurrency);
  const seeds = Math.ceil((isSample ? sampleSeeds : COMPLETE_SEEDS) / count);
  const gradings = Array.from({ length: count }, (_, i) => ({
    design: designs[i % designs.length] as Variant,
    from: firstSeed + i * seeds,
  }));
  const results = await mapInBatches(gradings, concurrency, ({ design, from }) =>
    gradeVariants(root, [design], { seeds, firstSeed: from, children: 1 }),
  );
  return tallyFalseFailures(designs, results.flat());
}

/** Every failure is false, since the designs are correct. So is a scenario in which the reference also fails. */
function tallyFalseFailures(designs: readonly Variant[], results: readonly Graded[]): Tally {
  const findings = results.flatMap(({ variant, tests }) =>
    tests.flatMap(({ name, title = name, verdict, failure, suiteFaults = [] }) =>
      [
        ...(verdict === 'pass' ? [] : [`${verdict}${failure?.seed === undefined ? '' : ` with seed ${failure.seed}`}`]),
        ...suiteFaults.map(({ during, seed }) => `the reference fails in “${during}” too, with seed ${seed}`),
      ].map((finding) => `${variant.name}, “${title}”: ${finding}`),
    ),
  );
  return { counts: { designs: designs.length, runs: countRuns(results), failures: findings.length }, findings };
}

/** Counts simulations, table rows and generated cases. */
function countRuns(results: readonly Graded[]): number {
  return results.flatMap(({ tests }) => tests).reduce((sum, { runs }) => sum + runs, 0);
}

/** Seeds with which the reference runs each script. The task's other designs share the same number. */
const SWEEP_SEEDS = 10_000;
/** The sweep reports its progress, and may stop, after each batch. */
const SEEDS_PER_BATCH = 500;
/** Seed ranges that were not used to develop the suites. */
const FIRST_SEEDS = { reference: 50_000_000, others: 60_000_000 } as const;

/** Runs a task's scripts, the cluster scenarios with handwritten steps, on new seeds. Stops at a false failure. */
export async function sweepScripts({ root, task, log }: MeasurementContext): Promise<Tally> {
  const all = correctDesigns(root, task.id);
  const tests = new Set(simulatedTestNames(task.manifest));
  const runBatch = async (designs: readonly Variant[], firstSeed: number): Promise<readonly Graded[]> => {
    const graded = await gradeVariants(root, designs, {
      seeds: Math.ceil(SEEDS_PER_BATCH / designs.length),
      firstSeed,
      onlyScripts: true,
      untilFailure: true,
      children: 1,
      wanted: (test) => tests.has(test),
    });
    return graded.map((result) => ({ ...result, tests: result.tests.filter(({ name }) => tests.has(name)) }));
  };
  const results: Graded[] = [];
  for (let done = 0; done < SWEEP_SEEDS; done += SEEDS_PER_BATCH) {
    log(`${task.id}: running the scripts on seeds ${done + 1} to ${done + SEEDS_PER_BATCH}`);
    const [reference, others] = await Promise.all([
      runBatch(all.slice(0, 1), FIRST_SEEDS.reference + done),
      runBatch(all.slice(1), FIRST_SEEDS.others + done),
    ]);
    results.push(...reference, ...others);
    const hasScripts = countRuns(reference) >= SEEDS_PER_BATCH;
    if (!hasScripts || tallyFalseFailures(all, results).findings.length > 0) break;
  }
  return tallyFalseFailures(all, results);
}
