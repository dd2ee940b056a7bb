import type { Task } from '../../results/model.ts';
import {
  optionalStatuses,
  countedStatuses,
  changedTasks,
  unmetPrerequisites,
  nextTask,
  type TaskStatus,
} from '../../progress/task-status.ts';
import { isElective, shortId, taskNumber } from '../../workbook/task-id.ts';
import { escapeText } from '../../support/escape.ts';
import {
  electivesNotice,
  formatTasksDone,
  changedNotice,
  completionText,
  formatScore,
  scoreNotes,
  totalScore,
} from './progress-text.ts';
import { taskSubpath } from '../../workbook/task-folders.ts';
import { formatList } from '../../support/format-list.ts';
import { percentOf } from '../../support/percent-of.ts';

/** The view model of the task map: one grid row per task (`stations`). */
export interface MapView {
  /** Such as `7 of 20 tasks done`. */
  readonly tasksDone: string;
  readonly points: string;
  readonly percent: number;
  readonly subtracks: readonly {
    readonly title: string;
    readonly row: number;
    readonly stations: readonly MapTaskView[];
  }[];
  readonly next: MapTaskView | null;
  /** Shown if there is no next task. */
  readonly completion: string;
  /** A notice about files that have changed since they were graded, or empty. */
  readonly changed: string;
  /** Ids of the electives, which form the last subtrack. */
  readonly electives: readonly string[];
  /** A suggestion to start or continue an elective, or empty. */
  readonly electivesNotice: string;
}

export interface MapTaskView {
  readonly id: string;
  /** The task's folder, relative to `tasks`. */
  readonly folder: string;
  readonly file: string;
  readonly number: string;
  readonly title: string;
  readonly row: number;
  readonly state: 'done' | 'begun' | 'ready' | 'waiting';
  /** Status text: the points of a started task, `ready`, or the prerequisites that it waits for. */
  readonly standing: string;
  readonly percent: number;
  readonly isNext: boolean;
}

export function mapView(statuses: readonly TaskStatus[]): MapView {
  const subtrackOf = ({ task }: TaskStatus): string => (isElective(task.id) ? 'Electives' : task.manifest.subtrack);
  const subtracks = [...new Set(statuses.map(subtrackOf))];
  const groups = subtracks.map((subtrack) => statuses.filter((status) => subtrackOf(status) === subtrack));
  // Each subtrack (a group of related tasks) has a row for its name.
  const rows = new Map(
    groups.flatMap((group, i) => {
      const above = groups.slice(0, i).reduce((sum, { length }) => sum + length + 1, 0);
      return group.map(({ task }, index) => [task.id, above + index + 2] as const);
    }),
  );
  const rowOf = (id: string): number => rows.get(id) ?? 0;
  const next = nextTask(statuses);
  const positionTask = (status: TaskStatus): MapTaskView => ({
    ...mapTaskView(status, statuses),
    row: rowOf(status.task.id),
    isNext: status === next,
  });
  const total = totalScore(countedStatuses(statuses));
  const changed = changedTasks(statuses);
  return {
    tasksDone: formatTasksDone(countedStatuses(statuses), 'task'),
    points: formatScore(total),
    percent: percentOf(total.last, total.max),
    subtracks: groups.map((group, i) => ({
      title: escapeText(subtracks[i] ?? ''),
      row: rowOf(group[0]?.task.id ?? '') - 1,
      stations: group.map(positionTask),
    })),
    next: next && positionTask(next),
    completion: completionText(statuses),
    changed: changedNotice(changed),
    electives: optionalStatuses(statuses).map(({ task }) => task.id),
    electivesNotice: electivesNotice(statuses),
  };
}

function mapTaskView(status: TaskStatus, statuses: readonly TaskStatus[]): Omit<MapTaskView, 'row' | 'isNext'> {
  const { task, last, max, started, isDone } = status;
  const tasks = statuses.map((other) => other.task);
  const missing = unmetPrerequisites(status, statuses);
  const waitsFor = missing.filter((id) => !missing.some((other) => transitivePrerequisites(other, tasks).has(id)));
  const state = isDone ? 'done' : started ? 'begun' : missing.length > 0 ? 'waiting' : 'ready';
  return {
    id: shortId(task.id),
    folder: taskSubpath(task.id),
    file: escapeText(task.manifest.file),
    number: isElective(task.id) ? '+' : numberOf(task.id),
    title: escapeText(task.manifest.title),
    state,
    standing:
      (state === 'ready'
        ? 'ready'
        : state === 'waiting'
          ? `after ${formatList(waitsFor.map(numberOf))}`
          : `${last} of ${max}`) + scoreNotes(status),
    percent: percentOf(last, max),
  };
}

function numberOf(id: string): string {
  return String(taskNumber(id) ?? id);
}

/** Returns a task's transitive prerequisites. */
function transitivePrerequisites(id: string, tasks: readonly Task[], found = new Set<string>()): ReadonlySet<string> {
  for (const need of tasks.find((task) => task.id === id)?.manifest.needs ?? []) {
    if (found.has(need)) continue;
    found.add(need);
    transitivePrerequisites(need, tasks, found);
  }
  return found;
}
