import { availableParallelism } from 'node:os';
import { inBatches } from '../harness/suite/in-batches.ts';
import type { TestResult } from '../results/model.ts';
import { runVariants, type Variant, type VariantOptions } from '../testing/harness/variants.ts';
import { judgedBy, type Remember } from './cache.ts';
import { readDesigns } from './suites.ts';

/** Correct designs of a task, graded with seeds that no suite was written against. */
export interface DesignsFigures {
  readonly designs: number;
  readonly tests: number;
  /** Simulated and tabulated runs in all these tests. */
  readonly runs: number;
  /** Tests that did not pass: each is a false fail. */
  readonly failed: readonly string[];
}

/** How many gradings of a task run at once, and where their seeds begin. */
export interface Load {
  readonly atOnce: number;
  readonly firstSeed: number;
}

/** A busy machine may not make right code wrong. */
export const BUSY: Load = { atOnce: 20, firstSeed: 1_000_000 };
/** Nor may one that has a processor for each grading. */
export const IDLE: Load = { atOnce: availableParallelism(), firstSeed: 2_000_000 };
/** Every scenario is played from so many seeds, which the gradings share. */
export const SEEDS = 1000;

export function measureDesigns(load: Load) {
  return async (
    root: string,
    task: string,
    remember: Remember,
    note: (text: string) => void,
  ): Promise<DesignsFigures | undefined> => {
    const designs = correctDesigns(root, task);
    const inputs = [
      load.firstSeed,
      load.atOnce,
      SEEDS,
      await judgedBy(root, task),
      ...designs.map(({ code }) => code),
    ].join('\n');
    const figures = await remember(`${task}-designs`, inputs, () => gradeUnder(root, designs, load));
    if (figures)
      note(
        `${task}: ${figures.designs} correct designs, ${load.atOnce} at once, ${figures.failed.length} false failures`,
      );
    return figures;
  };
}

async function gradeUnder(
  root: string,
  designs: readonly Variant[],
  { atOnce, firstSeed }: Load,
): Promise<DesignsFigures> {
  const count = atOnce * Math.ceil(designs.length / atOnce);
  const seeds = Math.ceil(SEEDS / count);
  const gradings = Array.from({ length: count }, (_, i) => ({
    design: designs[i % designs.length] as Variant,
    from: firstSeed + i * seeds,
  }));
  const tests = (
    await inBatches(gradings, atOnce, ({ design, from }) =>
      gradeDesigns(root, [design], { seeds, firstSeed: from, children: 1 }),
    )
  ).flat();
  return {
    designs: designs.length,
    tests: tests.length,
    runs: tests.reduce((sum, { runs }) => sum + runs, 0),
    failed: falseFails(tests),
  };
}

/** The reference first. */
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
  const { result, forget } = await runVariants(root, designs, options);
  forget();
  if (result.graderError !== undefined) throw new Error(result.graderError);
  return result.tasks.flatMap(({ tests }, i) => tests.map((test) => ({ ...test, design: designs[i]?.name ?? '' })));
}

/** What went wrong with correct designs, in words. */
export function falseFails(tests: readonly DesignTest[]): readonly string[] {
  return tests.flatMap(({ design, name, verdict, failure, suiteFaults = [] }) => [
    ...(verdict === 'pass'
      ? []
      : [`${design}, “${name}”: ${verdict}${failure?.seed === undefined ? '' : ` with seed ${failure.seed}`}`]),
    ...suiteFaults.map(
      ({ during, seed }) => `${design}, “${name}”: the reference fails in “${during}” too, with seed ${seed}`,
    ),
  ]);
}
