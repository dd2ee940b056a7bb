import { isSameTime, PUNCTUAL } from '../deadlines/timed-code.ts';
import { timingOf } from '../marking/marks.ts';
import { parseSystemNames } from '../roster/system-names.ts';
import { hasSameAuthors, readAllStored, type StoredSubmission } from './stored.ts';

/*
 * A download of the same assignment has most submissions unchanged. In that of another one, most were handed in again,
 * even if they still have the same code for the folder's tasks, as whole workbooks do.
 */

/** What tells one hand-in of a student or team from another. */
export interface HandIn extends Pick<StoredSubmission, 'taskFiles'> {
  readonly times: readonly string[];
  /** The names of its files or folders in the download. */
  readonly uploads: readonly string[];
}

export type HandInChange = 'unchanged' | 'handed in again' | 'other tasks changed';

export function handInOf(stored: StoredSubmission): HandIn {
  const { timedCode = [], uploads = [], taskFiles } = stored;
  const recorded = timedCode.map(({ submitted }) => submitted).filter((time) => time !== PUNCTUAL);
  // The first recorded time is one of the last download's.
  const time = recorded[0] ?? timingOf(stored)?.submitted;
  return { times: time === undefined ? [] : [time], uploads, ...(taskFiles && { taskFiles }) };
}

/** `assigned` are the ids of the tasks that `earlier` was graded for. Changes to their code are ignored. */
function compareHandIns(earlier: HandIn, next: HandIn, assigned: readonly string[]): HandInChange {
  const { taskFiles: before } = earlier;
  const hasOtherWork = Object.entries(next.taskFiles ?? {}).some(
    ([task, hash]) => before !== undefined && !assigned.includes(task) && before[task] !== hash,
  );
  if (hasOtherWork) return 'other tasks changed';
  const keepsTime = overlaps(earlier.times, next.times, isSameTime);
  const keepsNumber = overlaps(systemNumbersOf(earlier), systemNumbersOf(next), Object.is);
  return keepsTime && keepsNumber ? 'unchanged' : 'handed in again';
}

/** Moodle numbers the participants of each assignment anew, and Canvas each attachment. */
function systemNumbersOf({ uploads }: HandIn): readonly string[] {
  return [...parseSystemNames(uploads).values()].flatMap(({ number, order }) =>
    number === null ? [] : `${number} ${order}`,
  );
}

/** Whether the lists share a value. An empty list means that the values are unknown, and counts as a match. */
function overlaps(a: readonly string[], b: readonly string[], isSame: (a: string, b: string) => boolean): boolean {
  return a.length === 0 || b.length === 0 || a.some((one) => b.some((other) => isSame(one, other)));
}

/** A submission of the download that is about to be graded. */
export interface NextSubmission extends Pick<StoredSubmission, 'id' | 'name'> {
  readonly readHandIn: () => Promise<HandIn>;
}

/** Reading a whole workbook takes time, so only this many submissions are compared. */
const SAMPLE_MAX = 21;

/** Says what became of a sample of the submissions graded in `folder`. A missing one counts as handed in again. */
export async function compareDownloads(
  folder: string,
  gradedIds: readonly string[],
  next: readonly NextSubmission[],
  assigned: readonly string[],
): Promise<readonly HandInChange[]> {
  const changes: HandInChange[] = [];
  let newcomers: readonly HandIn[] | undefined;
  for (const stored of await readAllStored(folder, gradedIds.slice(0, SAMPLE_MAX))) {
    const before = handInOf(stored);
    const same = next.find(({ id }) => id === stored.id) ?? next.find((one) => hasSameAuthors(one, stored));
    if (same) {
      changes.push(compareHandIns(before, await same.readHandIn(), assigned));
      continue;
    }
    newcomers ??= await readNewcomers(gradedIds, next);
    const isRenamed = newcomers.some((one) => compareHandIns(before, one, assigned) === 'unchanged');
    changes.push(isRenamed ? 'unchanged' : 'handed in again');
  }
  return changes;
}

async function readNewcomers(
  gradedIds: readonly string[],
  next: readonly NextSubmission[],
): Promise<readonly HandIn[]> {
  const ids = new Set(gradedIds);
  const newcomers = next.filter(({ id }) => !ids.has(id)).slice(0, SAMPLE_MAX);
  return Array.fromAsync(newcomers, ({ readHandIn }) => readHandIn());
}
