import { join } from 'node:path';
import { openTaskStore, toSaveFailure, type SaveFailure, type TaskStore } from './task-store.ts';
import { isSeed, shortSeed } from '../support/seed.ts';

const FILE = '.grade/fuzz.json';
const SEEDS_PER_TASK_MAX = 20;

function openStore(root: string): TaskStore<readonly number[]> {
  return openTaskStore(
    join(root, FILE),
    (value): value is readonly number[] => Array.isArray(value) && value.every(isSeed),
  );
}

/** A file may have both the long and the short form of a seed. */
function distinctSeeds(stored: readonly number[]): readonly number[] {
  return [...new Set(stored.map(shortSeed))];
}

/** Returns the seeds on which `grade fuzz` has failed, latest first. */
export async function readFailingSeeds(root: string, task: string): Promise<readonly number[]> {
  return distinctSeeds((await openStore(root).read())[task] ?? []);
}

export async function saveFailingSeed(root: string, task: string, seed: number): Promise<SaveFailure | null> {
  try {
    await openStore(root).update((all) => ({
      ...all,
      [task]: distinctSeeds([seed, ...(all[task] ?? [])]).slice(0, SEEDS_PER_TASK_MAX),
    }));
    return null;
  } catch (error) {
    return toSaveFailure('The failing seed was not saved', FILE, error);
  }
}
