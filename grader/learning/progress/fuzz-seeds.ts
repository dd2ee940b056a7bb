import { join } from 'node:path';
import { openTaskStore, toSaveFailure, type SaveFailure, type TaskStore } from './task-store.ts';
import { getOwn } from './task-records.ts';
import { isSeed, shortSeed } from '../../base/seed.ts';

const FILE = '.grade/fuzz.json';
const SEEDS_PER_TASK_MAX = 20;

function openStore(root: string): TaskStore<readonly number[]> {
  return openTaskStore(
    join(root, FILE),
    (value): value is readonly number[] => Array.isArray(value) && value.every(isSeed),
  );
}

/** Keeps the first distinct seeds of a list that has the latest first. A long seed counts as its short form. */
function latestSeeds(stored: readonly number[]): readonly number[] {
  return [...new Set(stored.map(shortSeed))].slice(0, SEEDS_PER_TASK_MAX);
}

/** Returns the seeds on which `grade fuzz` has failed, latest first. */
export async function readFailingSeeds(root: string, task: string): Promise<readonly number[]> {
  return latestSeeds((await openStore(root).read())[task] ?? []);
}

/** Adds an older workbook's seeds after this one's. Returns how many were new. Throws if saving fails. */
export async function importFailingSeeds(root: string, oldRoot: string): Promise<number> {
  const imported = Object.entries(await openStore(oldRoot).read());
  if (imported.length === 0) return 0;
  const countSeeds = async (): Promise<number> =>
    Object.values(await openStore(root).read()).flatMap(latestSeeds).length;
  const countBefore = await countSeeds();
  await openStore(root).update((own) => ({
    ...own,
    ...Object.fromEntries(
      imported.map(([task, seeds]) => [task, latestSeeds([...(getOwn(own, task) ?? []), ...seeds])]),
    ),
  }));
  return (await countSeeds()) - countBefore;
}

export async function saveFailingSeed(root: string, task: string, seed: number): Promise<SaveFailure | null> {
  try {
    await openStore(root).update((all) => ({
      ...all,
      [task]: latestSeeds([seed, ...(all[task] ?? [])]),
    }));
    return null;
  } catch (error) {
    return toSaveFailure('The failing seed was not saved', FILE, error);
  }
}
