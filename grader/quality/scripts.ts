import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Task } from '../results/model.ts';
import type { Variant } from '../testing/harness/variants.ts';
import { readInputs } from './cache.ts';
import { correctDesigns, falseFails, gradeDesigns, type DesignTest } from './designs.ts';
import type { Provenance } from './provenance.ts';

/** From so many seeds each scripted scenario is to be played with the reference, and from as many with the other correct designs. */
export const WANTED_SEEDS = 10_000;
const SEEDS_AT_ONCE = 500;
/** No suite was written against these. */
const FIRST_SEEDS = { reference: 50_000_000, others: 60_000_000 } as const;
const RECORD = 'grader/quality/scripts.json';

interface ScriptsProgress extends Provenance {
  /** Seeds completed without a false failure. */
  readonly seeds: number;
  /** Hash of the suites and designs that ran. Without it, the count may not cover every script. */
  readonly fingerprint?: string;
}

/** Progress by task. A sweep takes hours, so it resumes from here unless the task's suites or designs have changed. */
export type ScriptsRecord = Readonly<Record<string, ScriptsProgress>>;

export function readScriptsRecord(root: string): ScriptsRecord {
  return JSON.parse(readFileSync(join(root, RECORD), 'utf8')) as ScriptsRecord;
}

/** Returns the fingerprint of a task's suites and designs, and the number of seeds completed with exactly those. */
export async function readSweepStart(
  root: string,
  task: string,
  designs: readonly Variant[],
): Promise<{ readonly fingerprint: string; readonly completed: number }> {
  const suites = await readInputs(root, { required: [`tasks/${task}/{task.json,hidden/**}`] });
  const fingerprint = createHash('sha256')
    .update(JSON.stringify([suites, designs]))
    .digest('hex');
  const stored = readScriptsRecord(root)[task];
  return { fingerprint, completed: stored?.fingerprint === fingerprint ? stored.seeds : 0 };
}

/** Plays a task's scripted scenarios from new seeds, and writes down how far it got; a false fail ends it. */
export async function playScripts(
  root: string,
  { id, manifest }: Task,
  provenance: Provenance,
  note: (text: string) => void,
): Promise<void> {
  const allDesigns = correctDesigns(root, id);
  const [reference, ...others] = allDesigns;
  const tests = new Set(manifest.tests.filter(({ suite }) => suite === 'cluster').map(({ name }) => name));
  const play = async (designs: readonly Variant[], firstSeed: number): Promise<readonly DesignTest[]> => {
    if (designs.length === 0) return [];
    const seeds = Math.ceil(SEEDS_AT_ONCE / designs.length);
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
  for (let done = completed; reference && done < WANTED_SEEDS; done += SEEDS_AT_ONCE) {
    const played = await Promise.all([
      play([reference], FIRST_SEEDS.reference + done),
      play(others, FIRST_SEEDS.others + done),
    ]);
    const failed = falseFails(played.flat());
    for (const text of failed) note(`${id}: ${text}`);
    const hasScripts = played[0].some(({ runs }) => runs >= SEEDS_AT_ONCE);
    if (failed.length > 0 || !hasScripts) return;
    const progress: ScriptsProgress = { seeds: done + SEEDS_AT_ONCE, fingerprint, ...provenance };
    writeFileSync(join(root, RECORD), `${JSON.stringify({ ...readScriptsRecord(root), [id]: progress }, null, 2)}\n`);
    note(`${id}: scripted scenarios passed with ${progress.seeds} seeds`);
  }
}
