import { readFileSync } from 'node:fs';
import { designsIn } from '../../pipeline/designs-in.ts';
import type { TestResult } from '../../pipeline/model.ts';
import { runVariants, type Variant, type VariantOptions } from '../testing/variants.ts';
import { judgedBy, type Remember } from './cache.ts';

/** Correct designs of a task, graded with seeds that no suite was written against. */
export interface DesignsFigures {
  readonly designs: number;
  readonly tests: number;
  /** Simulated and tabulated runs in all these tests. */
  readonly runs: number;
  /** Tests that did not pass: each is a false fail. */
  readonly failed: readonly string[];
}

export const FRESH_SEED = 1_000_000;
/** So many gradings of a task run at once: a busy machine may not make right code wrong. */
export const CROWD = 20;
/** Every scenario is played from so many seeds, which the gradings share. */
export const SEEDS = 1000;

export async function measureDesigns(root: string, task: string, remember: Remember, note: (text: string) => void): Promise<DesignsFigures | undefined> {
  const designs = [...(designsIn(root, task) ?? [])].map(([name, file]): Variant => ({ name, task, code: readFileSync(file, 'utf8') }));
  const inputs = [FRESH_SEED, CROWD, SEEDS, await judgedBy(root, task), ...designs.map(({ code }) => code)].join('\n');
  const figures = await remember(`${task}-designs`, inputs, () => gradeCrowded(root, designs));
  if (figures) note(`${task}: ${figures.designs} correct designs, ${figures.failed.length} false fails`);
  return figures;
}

async function gradeCrowded(root: string, designs: readonly Variant[]): Promise<DesignsFigures> {
  const crowd = Array.from({ length: Math.max(CROWD, designs.length) }, (_, i) => designs[i % designs.length] as Variant);
  const seeds = Math.ceil(SEEDS / crowd.length);
  const gradings = crowd.map((design, i) => gradeDesigns(root, [design], { seeds, firstSeed: FRESH_SEED + i * seeds, children: 1 }));
  const tests = (await Promise.all(gradings)).flat();
  return { designs: designs.length, tests: tests.length, runs: tests.reduce((sum, { runs }) => sum + runs, 0), failed: falseFails(tests) };
}

export interface DesignTest extends TestResult {
  readonly design: string;
}

export async function gradeDesigns(root: string, designs: readonly Variant[], options: VariantOptions): Promise<readonly DesignTest[]> {
  const { result, forget } = await runVariants(root, designs, options);
  forget();
  if (result.graderError !== undefined) throw new Error(result.graderError);
  return result.tasks.flatMap(({ tests }, i) => tests.map((test) => ({ ...test, design: designs[i]?.name ?? '' })));
}

/** What went wrong with correct designs, in words. */
export function falseFails(tests: readonly DesignTest[]): readonly string[] {
  return tests.flatMap(({ design, name, verdict, failure, suiteFaults = [] }) => [
    ...(verdict === 'pass' ? [] : [`${design}, “${name}”: ${verdict}${failure?.seed === undefined ? '' : ` with seed ${failure.seed}`}`]),
    ...suiteFaults.map(({ during, seed }) => `${design}, “${name}”: the reference fails in “${during}” too, with seed ${seed}`),
  ]);
}
