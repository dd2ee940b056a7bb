import type { Results } from './model.ts';

/** Whether the results are those of reference solutions, and not of a learner's files. */
export function gradesReferences({ tasks }: Results): boolean {
  return tasks.some(({ reference }) => reference);
}
