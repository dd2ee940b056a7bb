import { readdirSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import type { Task } from '../../results/model.ts';

/** The standard contents of a task's folder, apart from the learner's file. */
const standardNames = ['README.md', 'contract.ts', 'interview.md', 'task.json', 'hidden', 'mistakes'];

/**
 * Lists the files to report as not graded: copies of the task's file and, in sandboxed grading, extra files in its
 * folder. A submission that has already been read (`handedIn`) comes with its own list.
 */
export function ignoredFiles(
  { folder, submission, handedIn, copies = [] }: Task,
  isIsolated: boolean,
): readonly string[] {
  if (handedIn) return handedIn.ignored;
  if (dirname(submission) !== folder) return [];
  return [...(isIsolated ? ignoredAmong(namesIn(folder), basename(submission)) : []), ...copies];
}

/** Returns the names that are neither standard task files nor the graded file. */
export function ignoredAmong(names: readonly string[], file: string): readonly string[] {
  return names.filter((name) => !standardNames.includes(name) && name !== file);
}

function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}
