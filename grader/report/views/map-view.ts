import type { Task } from '../../results/model.ts';
import { missingFor, nextTask, type TaskStanding } from '../../progress/task-standing.ts';
import { shortId } from '../../workbook/task-id.ts';
import { escapeText } from '../../support/escape.ts';
import { plural } from '../../support/plural.ts';

/** The tasks one below the other in a grid, and in its margin an arc from each to those that build on it. */
export interface MapView {
  /** Such as `7 of 20 tasks done`, and the points. */
  readonly tasksDone: string;
  readonly points: string;
  readonly percent: number;
  readonly subtracks: readonly {
    readonly title: string;
    readonly row: number;
    readonly stations: readonly StationView[];
  }[];
  readonly next: StationView | null;
}

export interface StationView {
  readonly id: string;
  /** The folder's name. */
  readonly folder: string;
  readonly file: string;
  readonly number: string;
  readonly title: string;
  readonly row: number;
  readonly state: 'done' | 'begun' | 'ready' | 'waiting';
  /** The state in words: points where there are some, else what it waits for. */
  readonly standing: string;
  readonly percent: number;
  readonly isNext: boolean;
  /** From what it builds on. */
  readonly arcs: readonly ArcView[];
}

/** Drawn from row to row of the grid, so it fits whatever height the rows have. */
export interface ArcView {
  /** The upper row and the lower one. */
  readonly top: number;
  readonly bottom: number;
  readonly height: number;
  /** Whether what it comes from is done. */
  readonly isDone: boolean;
}

export function mapView(standings: readonly TaskStanding[]): MapView {
  const subtracks = [...new Set(standings.map(({ task }) => task.manifest.subtrack))];
  const groups = subtracks.map((subtrack) => standings.filter(({ task }) => task.manifest.subtrack === subtrack));
  // Each subtrack has a row for its name.
  const rows = new Map(
    groups.flatMap((group, i) => {
      const above = groups.slice(0, i).reduce((sum, { length }) => sum + length + 1, 0);
      return group.map(({ task }, place) => [task.id, above + place + 2] as const);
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
  const stationOf = (one: TaskStanding): StationView => ({
    ...stationView(one, standings),
    row: rowOf(one.task.id),
    isNext: one === next,
    arcs: directNeeds(one.task, tasks).map((need) => arcBetween(need, one.task.id)),
  });
  const best = standings.reduce((sum, one) => sum + one.best, 0);
  const max = standings.reduce((sum, one) => sum + one.max, 0);
  return {
    tasksDone: `${standings.filter(({ isDone }) => isDone).length} of ${plural(standings.length, 'task')} done`,
    points: `${best} of ${plural(max, 'point')}`,
    percent: percentOf(best, max),
    subtracks: groups.map((group, i) => ({
      title: escapeText(subtracks[i] ?? ''),
      row: rowOf(group[0]?.task.id ?? '') - 1,
      stations: group.map(stationOf),
    })),
    next: next && stationOf(next),
  };
}

function stationView(
  one: TaskStanding,
  standings: readonly TaskStanding[],
): Omit<StationView, 'row' | 'isNext' | 'arcs'> {
  const { task, best, max, started, isDone } = one;
  const tasks = standings.map((other) => other.task);
  const missing = missingFor(one, standings);
  const waitsFor = missing.filter((id) => !missing.some((other) => needsOf(other, tasks).has(id)));
  const state = isDone ? 'done' : started ? 'begun' : missing.length > 0 ? 'waiting' : 'ready';
  return {
    id: shortId(task.id),
    folder: task.id,
    file: escapeText(task.manifest.file),
    number: numberOf(task.id),
    title: escapeText(task.manifest.title),
    state,
    standing:
      state === 'ready'
        ? 'ready'
        : state === 'waiting'
          ? `after ${listed(waitsFor.map(numberOf))}`
          : `${best} of ${max}`,
    percent: percentOf(best, max),
  };
}

function percentOf(part: number, whole: number): number {
  return whole === 0 ? 0 : Math.round((100 * part) / whole);
}

function numberOf(id: string): string {
  return /\d+/.exec(id)?.[0].replace(/^0+(?=\d)/, '') ?? id;
}

function listed(words: readonly string[]): string {
  return words.length > 1 ? `${words.slice(0, -1).join(', ')} and ${words.at(-1) ?? ''}` : words.join('');
}

/** What a task builds on, but for what follows from the rest. */
function directNeeds({ manifest: { needs } }: Task, tasks: readonly Task[]): readonly string[] {
  return needs.filter((need) => !needs.some((other) => needsOf(other, tasks).has(need)));
}

/** All that a task builds on, however indirectly. */
function needsOf(id: string, tasks: readonly Task[], found = new Set<string>()): ReadonlySet<string> {
  for (const need of tasks.find((task) => task.id === id)?.manifest.needs ?? []) {
    if (found.has(need)) continue;
    found.add(need);
    needsOf(need, tasks, found);
  }
  return found;
}
