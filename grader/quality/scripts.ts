import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Task } from '../results/model.ts';
import type { Variant } from '../testing/harness/variants.ts';
import { readInputs } from './cache.ts';
import { correctDesigns, describeFalseFailures, gradeDesigns, type DesignTest } from './designs.ts';
import type { Provenance } from './provenance.ts';
import { taskFolder } from '../workbook/task-folders.ts';

/**
 * Seeds with which the reference solution runs each script, a cluster scenario with handwritten steps. The task's other
 * correct solutions ("designs") share the same number of runs.
 */
export const TARGET_SEEDS = 10_000;
const SEEDS_PER_BATCH = 500;
/** Seed ranges that were not used to develop the suites. */
const FIRST_SEEDS = { reference: 50_000_000, others: 60_000_000 } as const;
const PROGRESS_FILE = 'grader/quality/scripts.json';

interface TaskProgress extends Provenance {
  /** Seeds completed without a false failure. */
  readonly seeds: number;
  /** Hash of the suites and designs that ran. Without it, the count may not cover every script. */
  readonly fingerprint?: string;
}

/** Progress by task. A sweep takes hours, so it resumes from here unless the task's suites or designs have changed. */
export type ScriptProgress = Readonly<Record<string, TaskProgress>>;

export function readScriptProgress(root: string): ScriptProgress {
  return JSON.parse(readFileSync(join(root, PROGRESS_FILE), 'utf8')) as ScriptProgress;
}

/** Returns the fingerprint of a task's suites and designs, and the number of seeds completed with exactly those. */
export async function readSweepStart(
  root: string,
  task: string,
  designs: readonly Variant[],
): Promise<{ readonly fingerprint: string; readonly completed: number }> {
  const suites = await readInputs(root, { required: [`${taskFolder(task)}/{task.json,hidden/**}`] });
  const fingerprint = createHash('sha256')
    .update(JSON.stringify([suites, designs]))
    .digest('hex');
  const stored = readScriptProgress(root)[task];
  return { fingerprint, completed: stored?.fingerprint === fingerprint ? stored.seeds : 0 };
}

/**
 * Runs a task's scripted scenarios with new seeds, saving progress after each batch. Stops at the first false failure.
 */
export async function soakTestScripts(
  root: string,
  { id, manifest }: Task,
  provenance: Provenance,
  log: (text: string) => void,
): Promise<void> {
  const allDesigns = correctDesigns(root, id);
  const [reference, ...others] = allDesigns;
  const tests = new Set(manifest.tests.filter(({ suite }) => suite === 'cluster').map(({ name }) => name));
  const runBatch = async (designs: readonly Variant[], firstSeed: number): Promise<readonly DesignTest[]> => {
    if (designs.length === 0) return [];
    const seeds = Math.ceil(SEEDS_PER_BATCH / designs.length);
    const graded = await gradeDesigns(root, designs, {
      seeds,
      firstSeed,
      onlyScripts: true,
      untilFailure: true,
      children: 1,
      wanted: (test) => tests.has(test),
    });
    return graded.filter(({ name }) => tests.has(name));
  };
  const { fingerprint, completed } = await readSweepStart(root, id, allDesigns);
  for (let done = completed; reference && done < TARGET_SEEDS; done += SEEDS_PER_BATCH) {
    const results = await Promise.all([
      runBatch([reference], FIRST_SEEDS.reference + done),
      runBatch(others, FIRST_SEEDS.others + done),
    ]);
    const failed = describeFalseFailures(results.flat());
    for (const text of failed) log(`${id}: ${text}`);
    const hasScripts = results[0].some(({ runs }) => runs >= SEEDS_PER_BATCH);
    if (failed.length > 0 || !hasScripts) return;
    const progress: TaskProgress = { seeds: done + SEEDS_PER_BATCH, fingerprint, ...provenance };
    writeFileSync(
      join(root, PROGRESS_FILE),
      `${JSON.stringify({ ...readScriptProgress(root), [id]: progress }, null, 2)}\n`,
    );
    log(`${id}: scripted scenarios passed with ${progress.seeds} seeds`);
  }
}
