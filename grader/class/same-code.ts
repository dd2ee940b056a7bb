import { designsIn, designText } from '../workbook/designs-in.ts';
import { inspectSource } from '../workbook/inspect-source.ts';
import type { Task } from '../results/model.ts';
import { groupBy } from './group-by.ts';
import type { StoredSubmission } from './stored.ts';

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
 * Finds code that several submissions share, or that equals one of the workbook's solutions (`designsIn`).
 * Unimplemented starter files are ignored.
 */
export function findSameCode(
  root: string,
  tasks: readonly Task[],
  submissions: readonly StoredSubmission[],
): readonly SameCode[] {
  return tasks
    .flatMap(({ id: task }) => {
      const solutions = new Map(
        [...(designsIn(root, task) ?? [])].map(([name, file]) => [
          inspectSource(designText(root, file) ?? '').codeHash,
          name,
        ]),
      );
      const byHash = groupBy(submissions, (submission) =>
        submission.tasks.flatMap(({ result, isStarter, codeHash }) =>
          result.task === task && !isStarter ? (codeHash ?? []) : [],
        ),
      );
      return [...byHash].map(([hash, same]) => ({ task, submissions: same, solution: solutions.get(hash) }));
    })
    .filter((same) => same.submissions.length > 1 || same.solution !== undefined)
    .map((same, i) => ({ ...same, set: i + 1 }));
}
