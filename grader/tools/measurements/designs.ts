import { availableParallelism } from 'node:os';
import { mapInBatches } from '../../harness/suite/in-batches.ts';
import type { TestResult } from '../../grading/results/model.ts';
import type { Variant, VariantOptions } from '../../testing/harness/variants.ts';
import { gradeVariants } from './grade-variants.ts';
import type { MeasurementContext, Tally } from './measurement.ts';
import { readDesigns } from './suites.ts';

/** `runs` counts simulations, table rows and generated cases. Every failure is false, since the designs are correct. */
export type FalseFailureCount = 'designs' | 'runs' | 'failures';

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

/** Measures how often a task's designs fail under the given load, on seeds that the suites were not developed with. */
export async function measureDesigns(
  { root, task: { id }, isSample }: MeasurementContext,
  load: MachineLoad,
): Promise<Tally<FalseFailureCount>> {
  const designs = correctDesigns(root, id);
  const seeds = isSample ? load.sampleSeeds : COMPLETE_SEEDS;
  return tallyFalseFailures(designs, await gradeUnderLoad(root, designs, load, seeds));
}

async function gradeUnderLoad(
  root: string,
  designs: readonly Variant[],
  { concurrency, firstSeed }: MachineLoad,
  totalSeeds: number,
): Promise<readonly DesignTest[]> {
  const count = concurrency * Math.ceil(designs.length / concurrency);
  const seeds = Math.ceil(totalSeeds / count);
  const gradings = Array.from({ length: count }, (_, i) => ({
    design: designs[i % designs.length] as Variant,
    from: firstSeed + i * seeds,
  }));
  const tests = await mapInBatches(gradings, concurrency, ({ design, from }) =>
    gradeDesigns(root, [design], { seeds, firstSeed: from, children: 1 }),
  );
  return tests.flat();
}

export function tallyFalseFailures(
  designs: readonly Variant[],
  tests: readonly DesignTest[],
): Tally<FalseFailureCount> {
  const findings = describeFalseFailures(tests);
  const runs = tests.reduce((sum, test) => sum + test.runs, 0);
  return { counts: { designs: designs.length, runs, failures: findings.length }, findings };
}

/** Returns a task's correct designs, starting with the reference. */
export function correctDesigns(root: string, task: string): readonly Variant[] {
  return readDesigns(root, task).map(({ name, program }) => ({ name, task, code: program }));
}

export interface DesignTest extends TestResult {
  readonly design: string;
}

export async function gradeDesigns(
  root: string,
  designs: readonly Variant[],
  options: VariantOptions,
): Promise<readonly DesignTest[]> {
  const results = await gradeVariants(root, designs, options);
  return results.flatMap(({ tests }, i) => tests.map((test) => ({ ...test, design: designs[i]?.name ?? '' })));
}

/** Describes each failed test, and each scenario in which the reference also fails. */
function describeFalseFailures(tests: readonly DesignTest[]): readonly string[] {
  return tests.flatMap(({ design, name, title = name, verdict, failure, suiteFaults = [] }) => [
    ...(verdict === 'pass'
      ? []
      : [`${design}, “${title}”: ${verdict}${failure?.seed === undefined ? '' : ` with seed ${failure.seed}`}`]),
    ...suiteFaults.map(
      ({ during, seed }) => `${design}, “${title}”: the reference fails in “${during}” too, with seed ${seed}`,
    ),
  ]);
}
