import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { TaskResult } from '../results/model.ts';
import { jsonWithin } from '../report/json.ts';
import type { Entrant, Timing } from './download.ts';
import { putFile } from './put-file.ts';
import type { ClassSettings } from './settings.ts';
import { dealtTo } from './shard.ts';

const VERSION = 1;

/**
 * What is known of a submission. One file each, `results/<id>.json`: replaced as a whole, so it is there or not whatever
 * happens, and the same text whenever and wherever the submission was graded.
 */
export interface StoredSubmission extends Omit<Entrant, 'senders' | 'attempts'> {
  readonly entrantPrint?: string;
  /** The course system has marked one of its attempts as late. */
  readonly isMarkedLate?: boolean;
  /** Why nothing of it can be graded; else null. */
  readonly problem: string | null;
  /** What it has besides a workbook's files. */
  readonly ignored: readonly string[];
  readonly tasks: readonly StoredTask[];
}

export interface StoredTask {
  /** Fingerprint of what has tested it. */
  readonly suites: string;
  /** Fingerprint of all that the result depends on. */
  readonly print: string;
  /** From `inspectSource`; absent if the file could not be read. */
  readonly codeHash?: string;
  readonly isStarter?: boolean;
  readonly timing?: Timing;
  readonly result: TaskResult;
}

/** Null where there is none, or none that can be read: then it is as if it had never been graded. */
export async function readStored(out: string, id: string): Promise<StoredSubmission | null> {
  try {
    const { version, ...stored } = JSON.parse(await readFile(fileOf(out, id), 'utf8')) as StoredSubmission & {
      readonly version?: unknown;
    };
    return version === VERSION && stored.id === id && Array.isArray(stored.tasks) ? stored : null;
  } catch {
    return null;
  }
}

/** Reads the results of this part of the class, except those for other attempts, names or deadlines than the current. */
export async function readCurrent(
  out: string,
  { shard, submissions, entrantPrints }: ClassSettings,
): Promise<readonly StoredSubmission[]> {
  const current: StoredSubmission[] = [];
  // Identical files share their tests' results in memory.
  const testsByPrint = new Map<string, TaskResult['tests']>();
  const share = (task: StoredTask): StoredTask => {
    const tests = testsByPrint.get(task.print) ?? task.result.tests;
    testsByPrint.set(task.print, tests);
    return { ...task, result: { ...task.result, tests } };
  };
  // One at a time: a large class has more files than a process may open.
  for (const [i, id] of dealtTo(shard, [...submissions.entries()])) {
    const stored = await readStored(out, id);
    if (stored && (!entrantPrints || stored.entrantPrint === entrantPrints[i]))
      current.push({ ...stored, tasks: stored.tasks.map(share) });
  }
  return current;
}

/** Returns the tasks for which two results of one submission are of different code. */
export function findChangedTasks(before: StoredSubmission, after: StoredSubmission): readonly string[] {
  return after.tasks
    .filter(({ result, codeHash, suites, print }) => {
      const earlier = before.tasks.find((task) => task.result.task === result.task);
      // Older results have no code hash.
      return (
        !earlier ||
        (earlier.codeHash ? earlier.codeHash !== codeHash : earlier.suites === suites && earlier.print !== print)
      );
    })
    .map(({ result }) => result.task);
}

/** Whether these suites have tested it, and not those of another version of the workbook. */
export function isTestedBy(suites: ReadonlyMap<string, string>, { tasks }: StoredSubmission): boolean {
  return tasks.every((task) => task.suites === suites.get(task.result.task));
}

/** `root` is the workbook's folder: what lies in it is named without it. */
export async function writeStored(root: string, out: string, stored: StoredSubmission): Promise<void> {
  await putFile(fileOf(out, stored.id), jsonWithin(root, { version: VERSION, ...stored }));
}

export async function removeStored(out: string, id: string): Promise<void> {
  await putFile(fileOf(out, id), null);
}

function fileOf(out: string, id: string): string {
  return join(out, 'results', `${id}.json`);
}
