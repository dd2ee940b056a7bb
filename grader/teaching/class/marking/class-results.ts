import type { Mistake } from '../../../grading/diagnosis/mistake.ts';
import type { Task, TaskResult } from '../../../grading/results/model.ts';
import { stopReasonOf, type StopReason } from '../../../grading/results/verdicts.ts';
import { maxPointsOf } from '../../../grading/results/points.ts';
import type { Warning } from '../roster/assign.ts';
import { classRows, type ClassRow } from './class-rows.ts';
import { compareTexts } from '../compare-texts.ts';
import { hasTaskSelection } from '../output/describe-settings.ts';
import { findMarkColumn, readCell, type GradebookProblem, type MarkColumn } from '../roster/gradebook-column.ts';
import { countedTaskPoints, createTotalComparer } from './mark-totals.ts';
import { collectWarnings } from './notices.ts';
import { findSameCode, type SameCode } from './same-code.ts';
import type { ClassSettings, Member } from '../storage/settings.ts';
import { selectShard } from '../../../base/shard.ts';
import type { StoredSubmission } from '../storage/stored.ts';
import { groupUnnamedFailures, type UnnamedGroup } from './unnamed-failures.ts';

/** The input for the class page, the tables and the feedback. */
export interface ClassResults {
  readonly settings: ClassSettings;
  /** Sorted by id. */
  readonly submissions: readonly StoredSubmission[];
  /** Ids of the submissions that have no result yet. */
  readonly pendingIds: readonly string[];
  /** The tasks that at least one submission attempts, in workbook order. */
  readonly tasks: readonly Task[];
  /** The tasks that make up the total. Empty if neither `--tasks` nor any submission shows them. */
  readonly countedTasks: readonly Task[];
  readonly workbookTasks: readonly Task[];
  readonly sameCode: readonly SameCode[];
  readonly unnamedFailures: readonly UnnamedGroup[];
  /** Null if the roster is not a gradebook. */
  readonly gradebook: ScaledColumn | GradebookProblem | null;
  /** The decision for each student. */
  readonly rows: readonly ClassRow[];
  readonly warnings: readonly Warning[];
}

/** `total` is the number of points that earn the column's maximum. */
type ScaledColumn = MarkColumn & { readonly total: number };

export interface MistakeGroup {
  readonly mistake: Mistake;
  readonly task: string;
  /** The submissions for which this mistake is the top diagnosis. */
  readonly submissions: readonly StoredSubmission[];
}

export async function classResults(
  settings: ClassSettings,
  submissions: readonly StoredSubmission[],
  workbookTasks: readonly Task[],
  root: string,
  attemptedByOthers: readonly string[] = [],
): Promise<ClassResults> {
  const tasks = workbookTasks.filter(({ id }) => submissions.some((one) => resultOf(one, id)));
  const attempted = workbookTasks.filter(
    (task) => tasks.includes(task) || (attemptedByOthers.includes(task.id) && settings.tasks.includes(task.id)),
  );
  const counted = countedTaskPoints(
    settings,
    attempted.map(({ id }) => id),
    workbookTasks,
  );
  const isAssignmentKnown = hasTaskSelection(settings, workbookTasks) || attempted.length > 0;
  const graded = new Set(submissions.map(({ id }) => id));
  const pendingIds = selectShard(settings.shard, settings.submissions).filter((id) => !graded.has(id));
  const gradebook = findScaledColumn(settings, attempted, workbookTasks);
  const cellOf =
    gradebook && 'total' in gradebook ? (member: Member) => readCell(gradebook, gradebook.total, member) : undefined;
  const usesAttempted = !hasTaskSelection(settings, workbookTasks) && attempted.length > 0;
  const unscaledTotal = usesAttempted ? maxPointsOf(attempted) : assignedPoints(settings, workbookTasks);
  const total = gradebook && 'total' in gradebook ? gradebook.total : unscaledTotal;
  const totalChangeOf = createTotalComparer(settings, submissions, workbookTasks);
  const rows = classRows(settings, submissions, pendingIds, { cellOf, total, totalChangeOf });
  return {
    settings,
    submissions,
    pendingIds,
    tasks,
    countedTasks: workbookTasks.filter(({ id }) => isAssignmentKnown && id in counted),
    workbookTasks,
    sameCode: await findSameCode(root, tasks, submissions),
    unnamedFailures: groupUnnamedFailures({ submissions, tasks }),
    gradebook,
    rows,
    warnings: collectWarnings(settings, rows),
  };
}

export function assignedPoints({ tasks }: Pick<ClassSettings, 'tasks'>, workbookTasks: readonly Task[]): number {
  return maxPointsOf(workbookTasks.filter(({ id }) => tasks.includes(id)));
}

/** Without `--tasks`, marks are written only if the maximum shows which tasks were assigned. */
function findScaledColumn(
  settings: ClassSettings,
  attempted: readonly Task[],
  workbookTasks: readonly Task[],
): ClassResults['gradebook'] {
  const column = settings.roster && !settings.shard ? findMarkColumn(settings.roster) : null;
  if (!column || 'problem' in column) return column;
  const { maximum } = column;
  const chosen = assignedPoints(settings, workbookTasks);
  if (hasTaskSelection(settings, workbookTasks) || attempted.length === settings.tasks.length || maximum === null)
    return { ...column, total: chosen };
  if ([chosen, maxPointsOf(attempted)].includes(maximum)) return { ...column, total: maximum };
  return {
    problem: `Name the assignment's tasks with --tasks, so that the marks can be scaled to its ${maximum} points.`,
  };
}

/** A submission's result for a task; undefined if the file is absent or still the unimplemented starter. */
export function resultOf({ tasks }: StoredSubmission, task: string): TaskResult | undefined {
  return tasks.find(({ result, isStarter }) => result.task === task && !isStarter)?.result;
}

/** Groups submissions by their top diagnosis in each task, most common mistake first. */
export function groupByMistake(
  { submissions, tasks }: ClassResults,
  mistakes: readonly Mistake[],
): readonly MistakeGroup[] {
  const groups = new Map<
    string,
    { readonly mistake: Mistake; readonly task: string; readonly submissions: StoredSubmission[] }
  >();
  for (const submission of submissions) {
    for (const { id: task } of tasks) {
      const likeliest = resultOf(submission, task)?.diagnoses?.[0]?.mistake;
      const mistake = mistakes.find(({ id }) => id === likeliest);
      if (!mistake) continue;
      const key = `${task} ${mistake.id}`;
      groups.getOrInsertComputed(key, () => ({ mistake, task, submissions: [] })).submissions.push(submission);
    }
  }
  return [...groups.values()].sort(
    (a, b) =>
      b.submissions.length - a.submissions.length ||
      compareTexts(a.task, b.task) ||
      compareTexts(a.mistake.id, b.mistake.id),
  );
}

/** The submission's tests that crashed or exceeded a limit. */
export function stoppedTests(
  submission: StoredSubmission,
): readonly { readonly task: string; readonly reason: StopReason }[] {
  return submission.tasks.flatMap(({ result: { task, tests } }) =>
    tests.flatMap((test) => stopReasonOf(test) ?? []).map((reason) => ({ task, reason })),
  );
}
