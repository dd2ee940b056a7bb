import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Task } from '../results/model.ts';
import type { Variant } from '../testing/harness/variants.ts';
import { correctDesigns, falseFails, gradeDesigns, type DesignTest } from './designs.ts';

/** From so many seeds each scripted scenario is to be played with the reference, and from as many with the other correct designs. */
export const WANTED_SEEDS = 10_000;
const SEEDS_AT_ONCE = 500;
/** No suite was written against these. */
const FIRST_SEEDS = { reference: 50_000_000, others: 60_000_000 } as const;
const RECORD = 'grader/quality/scripts.json';

/** From how many seeds all went right, by task. It takes hours, so it goes on from here, on any machine and in any later version. */
export type ScriptsRecord = Readonly<Record<string, number>>;

export function readScriptsRecord(root: string): ScriptsRecord {
  return JSON.parse(readFileSync(join(root, RECORD), 'utf8')) as ScriptsRecord;
}

/** Plays a task's scripted scenarios from new seeds, and writes down how far it got; a false fail ends it. */
export async function playScripts(root: string, { id, manifest }: Task, note: (text: string) => void): Promise<void> {
  const [reference, ...others] = correctDesigns(root, id);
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
  for (let done = readScriptsRecord(root)[id] ?? 0; reference && done < WANTED_SEEDS; done += SEEDS_AT_ONCE) {
    const played = await Promise.all([
      play([reference], FIRST_SEEDS.reference + done),
      play(others, FIRST_SEEDS.others + done),
    ]);
    const failed = falseFails(played.flat());
    for (const text of failed) note(`${id}: ${text}`);
    const hasScripts = played[0].some(({ runs }) => runs >= SEEDS_AT_ONCE);
    if (failed.length > 0 || !hasScripts) return;
    writeFileSync(
      join(root, RECORD),
      `${JSON.stringify({ ...readScriptsRecord(root), [id]: done + SEEDS_AT_ONCE }, null, 2)}\n`,
    );
    note(`${id}: scripts went right from ${done + SEEDS_AT_ONCE} seeds`);
  }
}
