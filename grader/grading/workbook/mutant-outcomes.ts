import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createTestRenamer, type MutantOutcome, type MutantOutcomes } from '../results/mutant-outcome.ts';
import { globWorkbook, loadArchive } from './archive.ts';
import { REWORDED_TESTS } from './reworded-tests.ts';
import { solutionFolder } from './task-folders.ts';

/** Returns the paths of a task's records on disk: the shipped one, and one for each of a course's files of mutants. */
export function mutantOutcomesFiles(root: string, task: string): readonly string[] {
  return globWorkbook(root, `${solutionFolder(task)}/*mutant-outcomes.json`);
}

/** Reads the recorded outcomes of a task's mutants. A course may have added some to a shipped mistake. */
export function loadMutantOutcomes(root: string, task: string): MutantOutcomes {
  const rename = createTestRenamer(REWORDED_TESTS[task] ?? {});
  const archived = loadArchive(root)?.mutantOutcomes[task];
  const records = archived ? [archived] : mutantOutcomesFiles(root, task).map((file) => readOutcomesFile(root, file));
  const merged = new Map<string, readonly MutantOutcome[]>();
  for (const [id, outcomes] of records.flatMap((record) => Object.entries(record)))
    merged.set(id, [...(merged.get(id) ?? []), ...outcomes.map(rename)]);
  return Object.fromEntries(merged);
}

/** A damaged file counts as missing, so that it can be recorded again. */
export function readOutcomesFile(root: string, file: string): MutantOutcomes {
  try {
    const outcomes: unknown = JSON.parse(readFileSync(join(root, file), 'utf8'));
    return Object.values(outcomes as object).every(isListOfOutcomes) ? (outcomes as MutantOutcomes) : {};
  } catch {
    return {};
  }
}

function isListOfOutcomes(value: unknown): boolean {
  const isText = (entry: unknown): boolean => typeof entry === 'string';
  const isOutcome = ({ rows, runs = {} }: MutantOutcome): boolean =>
    Object.values(rows).every((entries) => entries.every(isText)) && Object.values(runs).every(isText);
  return Array.isArray(value) && value.every(isOutcome);
}
