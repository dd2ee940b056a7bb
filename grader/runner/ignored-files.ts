import { readdirSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import type { Task } from '../results/model.ts';

/** What belongs into a task's folder beside the learner's file. */
const known = ['README.md', 'contract.ts', 'interview.md', 'task.json', 'hidden', 'mistakes'];

/** What a learner has put beside the graded file, and nobody looks at. Files of the same folder can be imported unless the code is held apart. */
export function ignoredFiles({ folder, submission, handedIn, copies = [] }: Task, isApart: boolean): readonly string[] {
  if (handedIn) return handedIn.ignored;
  if (dirname(submission) !== folder) return [];
  return [...(isApart ? ignoredAmong(namesIn(folder), basename(submission)) : []), ...copies];
}

/** Of what lies in a task's folder, what neither belongs there nor is the graded file. */
export function ignoredAmong(names: readonly string[], file: string): readonly string[] {
  return names.filter((name) => !known.includes(name) && name !== file);
}

function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}
