import type { Task } from '../../../grading/results/model.ts';
import { groupBy } from '../../../base/group-by.ts';
import { loadKnownSolutions, solutionNamesByHash } from '../uploads/known-solutions.ts';
import type { StoredSubmission, StoredTask } from '../storage/stored.ts';

/** Submissions whose files for a task differ only in comments, layout and imports. */
export interface SameCode {
  readonly task: string;
  /** The 1-based number that identifies this set of submissions in reports. */
  readonly set: number;
  readonly submissions: readonly StoredSubmission[];
  /** The name of the workbook's solution that has this code too, if any. */
  readonly solution: string | undefined;
}

/**
 * Finds code that several submissions share. Also finds code that equals a solution of any release, a step's
 * checkpoint, or a minified reference from the site or a hand-out. Starters are ignored.
 */
export async function findSameCode(
  root: string,
  tasks: readonly Task[],
  submissions: readonly StoredSubmission[],
): Promise<readonly SameCode[]> {
  const found: Omit<SameCode, 'set'>[] = [];
  for (const task of tasks) {
    const solutions = await solutionNamesByHash(await loadKnownSolutions(root, task));
    const codeOf = (submission: StoredSubmission | undefined): StoredTask | undefined =>
      submission?.tasks.find(({ result, isStarter }) => result.task === task.id && !isStarter);
    for (const [hash, same] of groupBy(submissions, (submission) => [codeOf(submission)?.codeHash ?? ''])) {
      const solution = solutions.get(hash) ?? solutions.get(codeOf(same[0])?.shapeHash ?? hash);
      if (same.length > 1 || solution !== undefined) found.push({ task: task.id, submissions: same, solution });
    }
  }
  return found.map((same, i) => ({ ...same, set: i + 1 }));
}
