import { resolve } from 'node:path';
import { attemptedIn } from '../marking/mark-totals.ts';
import { hasTaskSelection } from '../output/describe-settings.ts';
import type { Entrant } from '../uploads/download.ts';
import {
  commonTasks,
  compareAssignments,
  hasAssignmentOnlySettings,
  signsOfOtherAssignment,
} from '../storage/other-assignment.ts';
import { createSearchScope, readSubmission } from '../uploads/read-submission.ts';
import { readSettings, type ClassSettings } from '../storage/settings.ts';
import { fingerprintTaskFiles } from '../storage/fingerprint.ts';
import { compareDownloads, type NextSubmission } from '../storage/replaced-download.ts';
import { allAttemptsOf } from '../uploads/attempt.ts';
import { findCopies } from '../uploads/find-copies.ts';
import type { Task } from '../../../grading/results/model.ts';
import { readStored } from '../storage/stored.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import type { ClassContext } from './class-arguments.ts';

/** The ids of the tasks that each submission attempts. */
type AttemptedTasks = readonly (readonly string[])[];

/** A download is accepted without reading further once this many submissions contain the folder's tasks. */
const CONFIRMATIONS_MAX = 20;

/** What a run or a merge would store in a results folder. */
interface NextResults {
  readonly settings: ClassSettings;
  readonly submissions: readonly NextSubmission[];
  readonly readAttempted: () => Promise<AttemptedTasks>;
  /** The instructor has named the tasks for this run, so they are not taken over from the folder. */
  readonly namesTasks: boolean;
}

/**
 * Throws a UsageError if the folder has results of another assignment, whose column, extensions and marks would
 * otherwise apply to this one. Without `--tasks`, the submissions show which tasks were assigned.
 */
export async function requireSameAssignment(
  context: ClassContext,
  folderArgument: string,
  { settings: next, submissions, readAttempted, namesTasks }: NextResults,
): Promise<void> {
  const folder = resolve(context.cwd, folderArgument);
  const earlier = await readSettings(folder);
  if (!earlier) return;
  const graded = await readGradedTasks(folder, earlier);
  const gradedIds = earlier.submissions.filter((_, i) => graded[i]?.length);
  // If the earlier run graded nothing, such as after a mistyped --tasks, it has no marks to protect.
  if (gradedIds.length === 0) return;
  const { tasks } = await context.loadTasks();
  const before = hasTaskSelection(earlier, tasks) ? earlier : { ...earlier, tasks: commonTasks(graded) };
  const changes = await compareDownloads(folder, gradedIds, submissions, before.tasks);
  const changed = changes.filter((change) => change !== 'unchanged');
  const withOtherWork = changes.filter((change) => change === 'other tasks changed');
  // New work on other tasks needs only a third of the class, because not every student does the next assignment.
  const isReplaced = 2 * changed.length > changes.length || 3 * withOtherWork.length >= changes.length;
  const dependsOnDownload = !hasTaskSelection(next, tasks) && hasAssignmentOnlySettings(earlier);
  if (!isReplaced && !dependsOnDownload && compareAssignments(earlier, next).length === 0) return;
  const after = hasTaskSelection(next, tasks) ? next : { ...next, tasks: commonTasks(await readAttempted()) };
  const signs = signsOfOtherAssignment(before, after, isReplaced);
  if (signs.length > 0)
    throw new UsageError(
      escapeText(
        `${folderArgument} has the results of another assignment: this run ${signs.join(', and ')}. Nothing was changed. Choose a new folder with --out for each assignment, and don't copy another's --settings. To correct the same assignment, keep one of its tasks, and change one thing per run.`,
      ),
    );
  // A single resubmission is accepted, even if it is most of a small class.
  if (isReplaced && !namesTasks && (changed.length > 1 || withOtherWork.length > 0)) {
    const list = before.tasks.map(shortId).sort().join(',');
    throw new UsageError(
      escapeText(
        `${folderArgument} may have the results of another assignment: this run replaces many submissions. Nothing was changed. Choose a new folder with --out for each assignment. If these are resubmissions of ${list}, add --tasks ${list}.`,
      ),
    );
  }
}

/** Describes the planned submissions for `requireSameAssignment`. Their files are read only on demand. */
export function toNextSubmissions(tasks: readonly Task[], entrants: readonly Entrant[]): readonly NextSubmission[] {
  const scope = { tasks, wanted: new Map(), rootNames: [] };
  return entrants.map((entrant) => ({
    ...entrant,
    readHandIn: async () => {
      const attempts = allAttemptsOf(entrant);
      return {
        // A time that the instructor has entered may be a correction.
        times: attempts.flatMap(({ timing, isTimeEntered }) => (timing && !isTimeEntered ? timing.submitted : [])),
        uploads: attempts.map(({ name }) => name),
        taskFiles: fingerprintTaskFiles(await Array.fromAsync(attempts, (attempt) => findCopies(attempt, scope))),
      };
    },
  }));
}

/** Throws a UsageError if the download mostly has code for other tasks than those graded in the results folder. */
export async function requireSameDownload(
  context: ClassContext,
  args: { readonly folder: string; readonly out: string },
  earlier: ClassSettings,
  entrants: readonly Entrant[],
): Promise<void> {
  const graded = await readGradedTasks(resolve(context.cwd, args.out), earlier);
  const expected = commonTasks(graded);
  const hasExpected = (ids: readonly string[]): boolean => ids.some((id) => expected.includes(id));
  const needed = Math.min(CONFIRMATIONS_MAX, graded.filter(hasExpected).length / 2);
  const isConfirmed = (attempted: AttemptedTasks): boolean => attempted.filter(hasExpected).length >= needed;
  if (isConfirmed(await readAttemptedTasks(context, entrants, expected, isConfirmed))) return;
  const all = (await context.loadTasks()).tasks.map(({ id }) => id);
  const found = commonTasks(await readAttemptedTasks(context, entrants, all));
  if (found.length === 0 || hasExpected(found)) return;
  const [before, after] = [expected, found].map((ids) => ids.map(shortId).sort().join(','));
  throw new UsageError(
    escapeText(
      `${args.out} has the results of another assignment: they are for ${before}, but ${args.folder} has code for ${after}. Nothing was changed. Grade these submissions with --tasks ${after} and their own --out folder.`,
    ),
  );
}

export async function readGradedTasks(folder: string, { submissions }: ClassSettings): Promise<AttemptedTasks> {
  const graded: (readonly string[])[] = [];
  for (const id of submissions) graded.push(attemptedIn(await readStored(folder, id)));
  return graded;
}

export async function readAttemptedTasks(
  context: ClassContext,
  entrants: readonly Entrant[],
  assigned: readonly string[],
  isEnough?: (attempted: AttemptedTasks) => boolean,
): Promise<AttemptedTasks> {
  const scope = await createSearchScope(context.root, (await context.loadTasks()).tasks, assigned, []);
  const attempted: (readonly string[])[] = [];
  for (const entrant of entrants) {
    if (isEnough?.(attempted)) break;
    const { tasks } = await readSubmission(entrant, scope, assigned);
    attempted.push(
      tasks.flatMap(({ task, versions }) => (versions.every(({ copy }) => copy.facts?.isStarter) ? [] : task.id)),
    );
  }
  return attempted;
}
