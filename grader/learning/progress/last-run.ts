import { access, constants, readFile, rm, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { isRecord } from '../../harness/kernel/plain.ts';
import { hashSubmission, lastRunFile } from './changed-files.ts';
import { hasFuzzTest } from '../../grading/results/fuzz-test.ts';
import { isConclusive } from '../../grading/results/verdicts.ts';
import { toSaveFailure, type SaveFailure } from './task-store.ts';
import type { Results, Task, TaskResult } from '../../grading/results/model.ts';
import { withGradingVersion, withoutOutdatedLines, WORKBOOK_VERSION } from '../../grading/results/other-version.ts';
import { hasGrade } from './merge-progress.ts';
import { readProgress } from './progress.ts';
import { loadResult } from './stored-result/load-result.ts';
import { relocateResult } from './stored-result/relocate-result.ts';
import type { ByTask } from './task-records.ts';
import { tryParseJson } from '../../base/try-parse-json.ts';
import { writeFileWithParents } from '../../base/system/replace-file.ts';

const VERSION = 1;

/** The saved result of the learner's last grading of a task, used by commands such as `grade hint`. */
export interface SavedRun {
  readonly result: TaskResult;
  /** The saved file's modification time. */
  readonly savedAtMs: number;
  /** The hash of the graded file, if recorded. */
  readonly sourceHash?: string;
}

/** Why a task has no saved result. */
export interface MissingRun {
  readonly result?: undefined;
  /** With `not-saved`, the progress records a grading. With `unwritable`, nothing could have been recorded. */
  readonly reason: 'not-graded' | 'not-saved' | 'unwritable' | 'unreadable' | 'damaged' | 'later-format';
  readonly file: string;
  /** The system's error code, if the file is unwritable or unreadable. */
  readonly code?: string;
}

export type LastRun = SavedRun | MissingRun;

export function readLastRun(root: string, task: string): Promise<LastRun> {
  return read(root, lastRunFile(root, task), task);
}

/** Returns the saved results of those tasks that have one, as a learner may see them. */
export async function readLastResults(root: string, tasks: readonly Task[]): Promise<readonly TaskResult[]> {
  const runs = await Promise.all(tasks.map(({ id }) => readLastRun(root, id)));
  return runs.flatMap(({ result }) => (result ? withoutOutdatedLines(result) : []));
}

/**
 * Like `readLastRun`, but also detects a later grading whose result was not saved. For a task with the fuzz test, it
 * returns the last failure of `grade fuzz`.
 */
export async function readLastRunOf(root: string, task: Task): Promise<LastRun> {
  const { id, manifest } = task;
  if (hasFuzzTest(manifest)) return read(root, fuzzFailureFile(root, id), id);
  const [last, { [id]: grade }] = await Promise.all([readLastRun(root, id), readProgress(root)]);
  const isUnsaved = last.result
    ? last.sourceHash !== undefined &&
      last.sourceHash !== grade?.sourceHash &&
      grade?.sourceHash === (await hashSubmission(task))
    : last.reason === 'not-graded' && hasGrade(grade);
  return isUnsaved ? { reason: 'not-saved', file: lastRunFile(root, id) } : last;
}

/** Saves a failure of `grade fuzz`. The seed is added because a generated row doesn't record it. */
export function saveFuzzFailure(root: string, result: TaskResult, seed: number): Promise<SaveFailure | null> {
  const tests = result.tests.map((test) => (test.failure ? { ...test, failure: { ...test.failure, seed } } : test));
  return save(fuzzFailureFile(root, result.task), { ...result, tests });
}

export function removeFuzzFailure(root: string, task: string): Promise<void> {
  return rm(fuzzFailureFile(root, task)).catch(() => undefined);
}

function fuzzFailureFile(root: string, task: string): string {
  return join(root, '.grade', 'fuzz', `${task}.json`);
}

async function read(root: string, file: string, task: string): Promise<LastRun> {
  let json: string;
  let savedAtMs: number;
  try {
    [json, { mtimeMs: savedAtMs }] = await Promise.all([readFile(file, 'utf8'), stat(file)]);
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    if (code !== 'ENOENT' && code !== 'ENOTDIR') return { reason: 'unreadable', file, code };
    const writeError = await findWriteError(dirname(file));
    return writeError === null ? { reason: 'not-graded', file } : { reason: 'unwritable', file, code: writeError };
  }
  const saved = tryParseJson(json);
  if (!isRecord(saved)) return { reason: 'damaged', file };
  const { version, workbookVersion, sourceHash } = saved;
  if (typeof version === 'number' && version > VERSION) return { reason: 'later-format', file };
  const result = loadResult(saved['result']);
  if (version !== VERSION || result?.task !== task) return { reason: 'damaged', file };
  return {
    result: withGradingVersion(relocateResult(result, root), workbookVersion),
    savedAtMs,
    ...(typeof sourceHash === 'string' && { sourceHash }),
  };
}

/** Returns the error code that creating a file in this folder would give, or null. The folder need not exist yet. */
async function findWriteError(folder: string): Promise<string | null> {
  try {
    await access(folder, constants.W_OK);
    return (await stat(folder)).isDirectory() ? null : 'ENOTDIR';
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    return code === 'ENOENT' && dirname(folder) !== folder ? findWriteError(dirname(folder)) : code;
  }
}

/**
 * Saves each conclusive task result in its own file. Returns the first write error, or null. Traces are large, so
 * callers replace them with diagrams first.
 */
export async function saveLastRun(
  root: string,
  { tasks }: Results,
  hashes: ByTask<string> = {},
): Promise<SaveFailure | null> {
  const graded = tasks.filter(isConclusive);
  const saveFailures = await Promise.all(
    graded.map((result) => save(lastRunFile(root, result.task), result, hashes[result.task])),
  );
  return saveFailures.find((one) => one !== null) ?? null;
}

/** Replaces the file atomically, so concurrent graders need no lock; the last write wins. */
async function save(
  file: string,
  { cached: _, ...result }: TaskResult,
  sourceHash?: string,
): Promise<SaveFailure | null> {
  const saved = { version: VERSION, workbookVersion: WORKBOOK_VERSION, sourceHash, result };
  try {
    await writeFileWithParents(file, `${JSON.stringify(saved)}\n`);
    return null;
  } catch (error) {
    return toSaveFailure('The result was not saved for `grade hint`', file, error);
  }
}
