import type { Task } from '../results/model.ts';
import { UsageError } from '../../base/usage-error.ts';
import { referenceIn } from './reference-in.ts';
import { solutionFolder } from './task-folders.ts';

/** Returns the task with its reference in place of the learner's file, also for the earlier tasks that it builds on. */
export function withReference(root: string, { id, folder, manifest }: Task): Task {
  const submission = referenceIn(root, id);
  if (submission === null)
    throw new UsageError(
      `This workbook has no reference solution for ${id}. ${solutionFolder(id)} needs exactly one TypeScript file besides its mutants.`,
    );
  return { id, folder, manifest, submission, isReference: true };
}
