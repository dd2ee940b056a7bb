import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createTestRenamer, type MutantOutcomes } from '../results/mutant-outcome.ts';
import { loadArchive } from './archive.ts';
import { REWORDED_TESTS } from './reworded-tests.ts';
import { mutantOutcomesFile } from './task-folders.ts';

/** Reads the recorded outcomes of a task's mutants. A damaged file counts as missing, so that it can be recorded again. */
export function loadMutantOutcomes(root: string, task: string): MutantOutcomes {
  const rename = createTestRenamer(REWORDED_TESTS[task] ?? {});
  return Object.fromEntries(
    Object.entries(readOutcomes(root, task)).map(([id, outcomes]) => [id, outcomes.map(rename)]),
  );
}

function readOutcomes(root: string, task: string): MutantOutcomes {
  const archived = loadArchive(root)?.mutantOutcomes[task];
  if (archived) return archived;
  try {
    const outcomes: unknown = JSON.parse(readFileSync(join(root, mutantOutcomesFile(task)), 'utf8'));
    return Object.values(outcomes as object).every(isListOfOutcomes) ? (outcomes as MutantOutcomes) : {};
  } catch {
    return {};
  }
}

function isListOfOutcomes(value: unknown): boolean {
  return Array.isArray(value) && value.every(({ rows }: { rows: object }) => Object.values(rows).every(Array.isArray));
}
