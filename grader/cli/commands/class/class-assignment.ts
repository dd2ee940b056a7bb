import { resolve } from 'node:path';
import { hasTaskSelection } from '../../../class/describe-settings.ts';
import type { Entrant } from '../../../class/download.ts';
import {
  commonTasks,
  compareAssignments,
  hasAssignmentOnlySettings,
  signsOfOtherAssignment,
} from '../../../class/other-assignment.ts';
import { createSearchScope, readSubmission } from '../../../class/read-submission.ts';
import { readSettings, type ClassSettings } from '../../../class/settings.ts';
import { readStored, type StoredSubmission } from '../../../class/stored.ts';
import { escapeText } from '../../../support/escape.ts';
import { UsageError } from '../../../support/usage-error.ts';
import type { Session } from '../../session.ts';

/** The ids of the tasks that each submission attempts. */
type AttemptedTasks = readonly (readonly string[])[];

/**
 * Throws a UsageError if the folder has results of another assignment, whose column, extensions and marks would
 * otherwise apply to this one. Without `--tasks`, the submissions show which tasks were assigned.
 */
export async function requireSameAssignment(
  session: Session,
  folderArgument: string,
  next: ClassSettings,
  readAttempted: () => Promise<AttemptedTasks>,
): Promise<void> {
  const folder = resolve(session.cwd, folderArgument);
  const earlier = await readSettings(folder);
  if (!earlier) return;
  const { tasks } = await session.loadTasks();
  const dependsOnDownload = !hasTaskSelection(next, tasks) && hasAssignmentOnlySettings(earlier);
  if (!dependsOnDownload && compareAssignments(earlier, next).length === 0) return;
  const graded: (readonly string[])[] = [];
  for (const id of earlier.submissions) graded.push(attemptedIn(await readStored(folder, id)));
  // If the earlier run graded nothing, such as after a mistyped --tasks, it has no marks to protect.
  if (graded.flat().length === 0) return;
  const signs = signsOfOtherAssignment(
    hasTaskSelection(earlier, tasks) ? earlier : { ...earlier, tasks: commonTasks(graded) },
    hasTaskSelection(next, tasks) ? next : { ...next, tasks: commonTasks(await readAttempted()) },
  );
  if (signs.length === 0) return;
  throw new UsageError(
    escapeText(
      `${folderArgument} has the results of another assignment: this run ${signs.join(', and ')}. Nothing was changed. Choose a new folder with --out for each assignment, and don’t copy another’s --settings. To correct the same assignment, keep one of its tasks, and change one thing per run.`,
    ),
  );
}

export function attemptedIn(submission: StoredSubmission | null): readonly string[] {
  return submission?.tasks.flatMap(({ result, isStarter }) => (isStarter ? [] : result.task)) ?? [];
}

export async function readAttemptedTasks(
  session: Session,
  entrants: readonly Entrant[],
  assigned: readonly string[],
): Promise<AttemptedTasks> {
  const scope = await createSearchScope(session.root, (await session.loadTasks()).tasks, assigned, []);
  const attempted: (readonly string[])[] = [];
  for (const entrant of entrants) {
    const { tasks } = await readSubmission(entrant, scope, assigned);
    attempted.push(
      tasks.flatMap(({ task, versions }) => (versions.every(({ copy }) => copy.facts?.isStarter) ? [] : task.id)),
    );
  }
  return attempted;
}
