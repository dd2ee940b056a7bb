import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { TaskResult } from '../pipeline/model.ts';
import { jsonWithin } from '../pipeline/report/json.ts';
import { putFile } from './put-file.ts';

const VERSION = 1;

/**
 * What is known of a submission. One file each, `results/<id>.json`: replaced as a whole, so it is there or not whatever
 * happens, and the same text whenever and wherever the submission was graded.
 */
export interface StoredSubmission {
  readonly id: string;
  /** What the person is called, and their group, where that is known. */
  readonly name?: string;
  readonly group?: string;
  /** What whoever grades should know: which of several attempts counts, and why. */
  readonly notes?: readonly string[];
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

/** Whether these suites have tested it, and not those of another version of the workbook. */
export function isTestedBy(suites: ReadonlyMap<string, string>, { tasks }: StoredSubmission): boolean {
  return tasks.every((task) => task.suites === suites.get(task.result.task));
}

/** `root` is the workbook's folder: what lies in it is named without it. */
export async function writeStored(root: string, out: string, stored: StoredSubmission): Promise<void> {
  await putFile(fileOf(out, stored.id), jsonWithin(root, { version: VERSION, ...stored }));
}

function fileOf(out: string, id: string): string {
  return join(out, 'results', `${id}.json`);
}
