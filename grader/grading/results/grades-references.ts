import type { Results } from './model.ts';

export const REFERENCES_NOTICE = 'Graded the reference solutions. Your files and points are unchanged.';

/** Whether the results are those of reference solutions, and not of a learner's files. */
export function gradesReferences({ tasks }: Results): boolean {
  return tasks.some(({ reference }) => reference);
}
