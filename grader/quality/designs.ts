import { availableParallelism } from 'node:os';
import { mapInBatches } from '../harness/suite/in-batches.ts';
import type { TestResult } from '../results/model.ts';
import { runVariants, type Variant, type VariantOptions } from '../testing/harness/variants.ts';
import { gradingInputs, type MeasurementCache } from './cache.ts';
import { readDesigns } from './suites.ts';

/**
 * Results of grading a task's designs (its reference solution and alternative correct solutions) with seeds that were
 * not used to develop the test suites.
 */
export interface DesignStats {
  readonly designs: number;
  readonly tests: number;
  /** Total simulations and table-test cases in those tests. */
  readonly runs: number;
  /** Descriptions of the failures, all of which are false since the designs are correct. */
  readonly failed: readonly string[];
}

/** The number of concurrent gradings, and the first seed they use. */
export interface MachineLoad {
  readonly concurrency: number;
  readonly firstSeed: number;
}

/** Overloads the machine, to check that contention doesn't make correct code fail. */
export const BUSY: MachineLoad = { concurrency: 20, firstSeed: 1_000_000 };
/** Runs one grading per processor. */
export const IDLE: MachineLoad = { concurrency: availableParallelism(), firstSeed: 2_000_000 };
/** Seeds per scenario, divided among the gradings. */
export const SEEDS = 1000;

/** Creates a measurement of how often correct solutions fail under the given load. */
export function measureDesigns(load: MachineLoad) {
  return async (
    root: string,
    task: string,
    cached: MeasurementCache,
    log: (text: string) => void,
  ): Promise<DesignStats | undefined> => {
    const designs = correctDesigns(root, task);
    const inputs = [
      load.firstSeed,
      load.concurrency,
      SEEDS,
      await gradingInputs(root, task),
      ...designs.map(({ code }) => code),
    ].join('\n');
    const stats = await cached(`${task}-designs`, inputs, () => gradeUnderLoad(root, designs, load));
    if (stats)
      log(
        `${task}: ${stats.designs} correct designs, ${load.concurrency} at once, ${stats.failed.length} false failures`,
      );
    return stats;
  };
}

async function gradeUnderLoad(
  root: string,
  designs: readonly Variant[],
  { concurrency, firstSeed }: MachineLoad,
): Promise<DesignStats> {
  const count = concurrency * Math.ceil(designs.length / concurrency);
  const seeds = Math.ceil(SEEDS / count);
  const gradings = Array.from({ length: count }, (_, i) => ({
    design: designs[i % designs.length] as Variant,
    from: firstSeed + i * seeds,
  }));
  const tests = (
    await mapInBatches(gradings, concurrency, ({ design, from }) =>
      gradeDesigns(root, [design], { seeds, firstSeed: from, children: 1 }),
    )
  ).flat();
  return {
    designs: designs.length,
    tests: tests.length,
    runs: tests.reduce((sum, { runs }) => sum + runs, 0),
    failed: describeFalseFailures(tests),
  };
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
  const { result, cleanUp } = await runVariants(root, designs, options);
  cleanUp();
  if (result.graderError !== undefined) throw new Error(result.graderError);
  return result.tasks.flatMap(({ tests }, i) => tests.map((test) => ({ ...test, design: designs[i]?.name ?? '' })));
}

/** Describes each failed test, and each scenario in which the reference also fails. */
export function describeFalseFailures(tests: readonly DesignTest[]): readonly string[] {
  return tests.flatMap(({ design, name, verdict, failure, suiteFaults = [] }) => [
    ...(verdict === 'pass'
      ? []
      : [`${design}, “${name}”: ${verdict}${failure?.seed === undefined ? '' : ` with seed ${failure.seed}`}`]),
    ...suiteFaults.map(
      ({ during, seed }) => `${design}, “${name}”: the reference fails in “${during}” too, with seed ${seed}`,
    ),
  ]);
}
