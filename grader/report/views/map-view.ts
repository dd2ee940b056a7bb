import type { Task } from '../../results/model.ts';
import { changedTasks, unmetPrerequisites, nextTask, type TaskStatus } from '../../progress/task-status.ts';
import { shortId } from '../../workbook/task-id.ts';
import { escapeText } from '../../support/escape.ts';
import { plural } from '../../support/plural.ts';
import { changedNotice, completionText, formatScore, scoreNotes, totalScore } from './progress-text.ts';

/** The view model of the task map: one grid row per task (`stations`), with arcs in the margin for prerequisites. */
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
}

export interface MapTaskView {
  readonly id: string;
  /** The task's folder name. */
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
  /** One arc from each direct prerequisite. */
  readonly arcs: readonly ArcView[];
}

/** An arc between two tasks, measured in grid rows so that it adapts to their heights. */
export interface ArcView {
  readonly top: number;
  readonly bottom: number;
  readonly height: number;
  /** Whether the prerequisite is solved. */
  readonly isDone: boolean;
}

export function mapView(standings: readonly TaskStatus[]): MapView {
  const subtracks = [...new Set(standings.map(({ task }) => task.manifest.subtrack))];
  const groups = subtracks.map((subtrack) => standings.filter(({ task }) => task.manifest.subtrack === subtrack));
  // Each subtrack has a row for its name.
  const rows = new Map(
    groups.flatMap((group, i) => {
      const above = groups.slice(0, i).reduce((sum, { length }) => sum + length + 1, 0);
      return group.map(({ task }, index) => [task.id, above + index + 2] as const);
    }),
  );
  const tasks = standings.map(({ task }) => task);
  const rowOf = (id: string): number => rows.get(id) ?? 0;
  const arcBetween = (from: string, to: string): ArcView => {
    const [top, bottom] = [Math.min(rowOf(from), rowOf(to)), Math.max(rowOf(from), rowOf(to))];
    return {
      top,
      bottom,
      height: bottom - top,
      isDone: standings.some(({ task, isDone }) => task.id === from && isDone),
    };
  };
  const next = nextTask(standings);
  const positionTask = (standing: TaskStatus): MapTaskView => ({
    ...mapTaskView(standing, standings),
    row: rowOf(standing.task.id),
    isNext: standing === next,
    arcs: directNeeds(standing.task, tasks).map((need) => arcBetween(need, standing.task.id)),
  });
  const total = totalScore(standings);
  const changed = changedTasks(standings);
  return {
    tasksDone: `${standings.filter(({ isDone }) => isDone).length} of ${plural(standings.length, 'task')} done`,
    points: formatScore(total),
    percent: percentOf(total.last, total.max),
    subtracks: groups.map((group, i) => ({
      title: escapeText(subtracks[i] ?? ''),
      row: rowOf(group[0]?.task.id ?? '') - 1,
      stations: group.map(positionTask),
    })),
    next: next && positionTask(next),
    completion: completionText(changed),
    changed: changedNotice(changed),
  };
}

function mapTaskView(
  standing: TaskStatus,
  standings: readonly TaskStatus[],
): Omit<MapTaskView, 'row' | 'isNext' | 'arcs'> {
  const { task, last, max, started, isDone } = standing;
  const tasks = standings.map((other) => other.task);
  const missing = unmetPrerequisites(standing, standings);
  const waitsFor = missing.filter((id) => !missing.some((other) => transitiveNeeds(other, tasks).has(id)));
  const state = isDone ? 'done' : started ? 'begun' : missing.length > 0 ? 'waiting' : 'ready';
  return {
    id: shortId(task.id),
    folder: task.id,
    file: escapeText(task.manifest.file),
    number: numberOf(task.id),
    title: escapeText(task.manifest.title),
    state,
    standing:
      (state === 'ready'
        ? 'ready'
        : state === 'waiting'
          ? `after ${formatList(waitsFor.map(numberOf))}`
          : `${last} of ${max}`) + scoreNotes(standing),
    percent: percentOf(last, max),
  };
}

function percentOf(part: number, whole: number): number {
  return whole === 0 ? 0 : Math.round((100 * part) / whole);
}

function numberOf(id: string): string {
  return /\d+/.exec(id)?.[0].replace(/^0+(?=\d)/, '') ?? id;
}

function formatList(words: readonly string[]): string {
  return words.length > 1 ? `${words.slice(0, -1).join(', ')} and ${words.at(-1) ?? ''}` : words.join('');
}

/** Returns a task's prerequisites, excluding those implied by the others. */
function directNeeds({ manifest: { needs } }: Task, tasks: readonly Task[]): readonly string[] {
  return needs.filter((need) => !needs.some((other) => transitiveNeeds(other, tasks).has(need)));
}

/** Returns a task's transitive prerequisites. */
function transitiveNeeds(id: string, tasks: readonly Task[], found = new Set<string>()): ReadonlySet<string> {
  for (const need of tasks.find((task) => task.id === id)?.manifest.needs ?? []) {
    if (found.has(need)) continue;
    found.add(need);
    transitiveNeeds(need, tasks, found);
  }
  return found;
}
