import type { Variant } from '../../testing/harness/variants.ts';
import { simulatedTestNames } from '../../grading/workbook/manifest.ts';
import { correctDesigns, gradeDesigns, tallyFalseFailures, type FalseFailureCount } from './designs.ts';
import type { MeasurementContext, Tally } from './measurement.ts';

/** Seeds with which the reference runs each script. The task's other designs share the same number. */
const SWEEP_SEEDS = 10_000;
/** The sweep reports its progress, and may stop, after each batch. */
const SEEDS_PER_BATCH = 500;
/** Seed ranges that were not used to develop the suites. */
const FIRST_SEEDS = { reference: 50_000_000, others: 60_000_000 } as const;

/** Runs a task's scripts, the cluster scenarios with handwritten steps, on new seeds. Stops at a false failure. */
export async function sweepScripts({ root, task, log }: MeasurementContext): Promise<Tally<FalseFailureCount>> {
  const all = correctDesigns(root, task.id);
  const tests = new Set(simulatedTestNames(task.manifest));
  const runBatch = async (designs: readonly Variant[], firstSeed: number): Promise<Tally<FalseFailureCount>> => {
    if (designs.length === 0) return tallyFalseFailures(designs, []);
    const graded = await gradeDesigns(root, designs, {
      seeds: Math.ceil(SEEDS_PER_BATCH / designs.length),
      firstSeed,
      onlyScripts: true,
      untilFailure: true,
      children: 1,
      wanted: (test) => tests.has(test),
    });
    return tallyFalseFailures(
      designs,
      graded.filter(({ name }) => tests.has(name)),
    );
  };
  const findings: string[] = [];
  let runs = 0;
  for (let done = 0; done < SWEEP_SEEDS && findings.length === 0; done += SEEDS_PER_BATCH) {
    log(`${task.id}: running the scripts on seeds ${done + 1} to ${done + SEEDS_PER_BATCH}`);
    const [reference, others] = await Promise.all([
      runBatch(all.slice(0, 1), FIRST_SEEDS.reference + done),
      runBatch(all.slice(1), FIRST_SEEDS.others + done),
    ]);
    findings.push(...reference.findings, ...others.findings);
    runs += reference.counts.runs + others.counts.runs;
    const hasScripts = reference.counts.runs >= SEEDS_PER_BATCH;
    if (!hasScripts) break;
  }
  return { counts: { designs: all.length, runs, failures: findings.length }, findings };
}
