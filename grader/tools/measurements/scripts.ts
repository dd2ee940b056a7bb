import type { Variant } from '../../testing/harness/variants.ts';
import { simulatedTestNames } from '../../grading/workbook/manifest.ts';
import { correctDesigns, countRuns, tallyFalseFailures } from './designs.ts';
import { gradeVariants, type Graded } from './grade-variants.ts';
import type { MeasurementContext, Tally } from './measurement.ts';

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
