import {
  changedTasks,
  countedStatuses,
  currentElective,
  nextTask,
  unmetPrerequisites,
  type TaskStatus,
} from '../../progress/task-status.ts';
import { counterexampleOf } from '../../../grading/results/counterexample.ts';
import { isUngraded } from '../../../grading/results/verdicts.ts';
import type { Task, TaskResult } from '../../../grading/results/model.ts';
import { predatesTests } from '../../../grading/results/outdated-result.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { formatList } from '../../../base/text/grammar.ts';
import { taskFolder, taskSubpath } from '../../../grading/workbook/task-folders.ts';
import { isElective, shortId, taskWord } from '../../../grading/workbook/task-names.ts';
import { headlineOf } from './failure/headline.ts';
import { plannedStatus } from './planned-view.ts';
import {
  changedNotice,
  completionText,
  formatScore,
  formatTasksDone,
  regradeCommand,
  scoreNotes,
  totalScore,
} from './progress-text.ts';
import { currentResult, standingOf, standingOfResult, type Standing } from './standing.ts';
import { groupTasks, type TaskGroup } from './task-groups.ts';

/** The view model of a learner's progress, for the reports and the site's home. */
export interface MapView {
  /** Such as `7 of 20 tasks done`. */
  readonly tasksDone: string;
  readonly points: string;
  /** The `groups` that count towards the total. */
  readonly tracks: readonly TaskGroup<TaskRow>[];
  /** How many of them are in each state, without the states that none is in. */
  readonly markCounts: readonly MarkCount[];
  readonly groups: readonly TaskGroup<TaskRow>[];
  /** The task to work on, which the lists highlight. */
  readonly next: TaskRow | null;
  /** Shown if there is no next task. */
  readonly completion: string;
  /** A notice about files and tests that have changed since they were graded, or empty. */
  readonly changed: string;
  /** The command that `changed` names. */
  readonly regradeCommand: string;
}

export interface MarkCount {
  readonly state: Standing['state'];
  /** Such as `3 failing`. */
  readonly text: string;
}

export interface TaskRow extends Standing {
  /** The short id, which is also the row's anchor. */
  readonly id: string;
  /** The task's folder, relative to `tasks`. */
  readonly folder: string;
  /** The learner's file, relative to the workbook. */
  readonly file: string;
  readonly number: string;
  readonly title: string;
  /** The text equivalent of `state`. */
  readonly status: string;
  /** The points of a started task, `ready`, or the prerequisites that it waits for. */
  readonly points: string;
  /** The points, even of a task that is not begun. */
  readonly score: string;
  /** `ready` or such as `after 3` for a task that is not begun, and otherwise empty. */
  readonly readiness: string;
  /** What went wrong, as a sentence. Empty unless the task is `failing` or `planned`. */
  readonly failure: string;
  /** Set at a planned failure that may also come from an attempt. */
  readonly mayBePlanned: boolean;
  /** Whether the task's tests have changed since its last result. */
  readonly isOutdated: boolean;
  readonly isNext: boolean;
}

const STATUS_TEXTS: Readonly<Record<Standing['state'], string>> = {
  'solved': 'solved',
  'failing': 'failing',
  'planned': plannedStatus({}),
  'begun': 'in progress',
  'not-begun': 'not begun',
};

const STATES: readonly Standing['state'][] = ['solved', 'failing', 'planned', 'begun', 'not-begun'];

/** `results` has the last result of any number of the tasks. `chosen` replaces the suggestion of a next task. */
export function mapView(
  statuses: readonly TaskStatus[],
  results: readonly TaskResult[] = [],
  chosen?: TaskStatus,
): MapView {
  const counted = countedStatuses(statuses);
  const next = chosen ?? currentElective(statuses) ?? nextTask(statuses);
  const rowOf = (status: TaskStatus): TaskRow => ({
    ...taskRow(status, statuses, currentResult(status, results)),
    isNext: status === next,
  });
  const groups = groupTasks(statuses).map((group) => ({ ...group, rows: group.rows.map(rowOf) }));
  const tracks = groups.filter(({ note }) => note === '');
  const changed = changedTasks(statuses);
  const outdated = groups.flatMap(({ rows }) => rows.flatMap(({ id, isOutdated }) => (isOutdated ? id : [])));
  return {
    tasksDone: formatTasksDone(counted, 'task'),
    points: formatScore(totalScore(counted)),
    tracks,
    markCounts: countMarks(tracks.flatMap(({ rows }) => rows)),
    groups,
    next: next && rowOf(next),
    completion: completionText(statuses),
    changed: changedNotice(changed, outdated),
    regradeCommand: regradeCommand([...changed, ...outdated]),
  };
}

function countMarks(rows: readonly TaskRow[]): readonly MarkCount[] {
  return STATES.flatMap((state) => {
    const members = rows.filter((row) => row.state === state);
    const status = members.find(({ mayBePlanned }) => mayBePlanned)?.status ?? STATUS_TEXTS[state];
    return members.length === 0 ? [] : { state, text: `${members.length} ${status}` };
  });
}

/** Builds a row without the learner's progress, as for a reference or a class's submission. */
export function resultRow(result: TaskResult): TaskRow {
  const { task, title, file, points, maxPoints } = result;
  const standing = standingOfResult(result);
  const score = isUngraded(result) ? 'no score' : `${points} of ${maxPoints}`;
  return {
    ...commonFields(task, title, standing, result),
    file: escapeText(file),
    points: score,
    score,
    readiness: '',
    isOutdated: false,
    isNext: false,
  };
}

function taskRow(
  status: TaskStatus,
  statuses: readonly TaskStatus[],
  result: TaskResult | undefined,
): Omit<TaskRow, 'isNext'> {
  const { task, last, max, started } = status;
  const standing = standingOf(status, result);
  const isOutdated = result !== undefined && predatesTests(result, task);
  const hasPoints = started || standing.state !== 'not-begun';
  const score = `${last} of ${max}${scoreNotes(status, isOutdated)}`;
  const readiness = hasPoints ? '' : describeReadiness(status, statuses);
  return {
    ...commonFields(task.id, task.manifest.title, standing, result),
    file: escapeText(`${taskFolder(task.id)}/${task.manifest.file}`),
    points: hasPoints ? score : readiness + scoreNotes(status, isOutdated),
    score,
    readiness,
    isOutdated,
  };
}

function commonFields(
  id: string,
  title: string,
  standing: Standing,
  result: TaskResult | undefined,
): Omit<TaskRow, 'file' | 'points' | 'score' | 'readiness' | 'isOutdated' | 'isNext'> {
  const hasFailure = standing.state === 'failing' || standing.state === 'planned';
  return {
    ...standing,
    id: shortId(id),
    folder: taskSubpath(id),
    number: isElective(id) ? '+' : taskWord(id),
    title: escapeText(title),
    status: result && standing.state === 'planned' ? plannedStatus(result) : STATUS_TEXTS[standing.state],
    mayBePlanned: standing.state === 'planned' && result?.mayBeAttempted === true,
    failure: result && hasFailure ? failureOf(result) : '',
  };
}

function failureOf(result: TaskResult): string {
  const test = counterexampleOf(result);
  return test && !result.problem ? headlineOf(test) : escapeText(result.problem?.message.split('\n')[0] ?? '');
}

function describeReadiness(status: TaskStatus, statuses: readonly TaskStatus[]): string {
  const tasks = statuses.map(({ task }) => task);
  const missing = unmetPrerequisites(status, statuses);
  const waitsFor = missing.filter((id) => !missing.some((other) => transitivePrerequisites(other, tasks).has(id)));
  return missing.length === 0 ? 'ready' : `after ${formatList(waitsFor.map(taskWord))}`;
}

function transitivePrerequisites(id: string, tasks: readonly Task[], found = new Set<string>()): ReadonlySet<string> {
  for (const need of tasks.find((task) => task.id === id)?.manifest.needs ?? []) {
    if (found.has(need)) continue;
    found.add(need);
    transitivePrerequisites(need, tasks, found);
  }
  return found;
}
