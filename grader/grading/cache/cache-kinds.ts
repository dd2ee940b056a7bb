import { readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Task } from '../results/model.ts';
import { cacheFolder, keepNewest, nameOfKey } from './entries.ts';
import { snapshotSubmissions } from './local-inputs.ts';
import type { InputScope } from './result-inputs.ts';
import { takeSnapshot, type Snapshot } from './snapshot.ts';

/** Hashes of a result's inputs. */
export interface CacheKeys {
  /** The hash of the grader, its options and the task's tests. */
  readonly tests: string;
  /** The hash of all inputs, including the submission. */
  readonly whole: string;
}

/** What a cache holds, and where. */
export interface CacheKind extends InputScope {
  readonly snapshotSubmissions: (root: string, task: Task) => Snapshot;
  readonly fileOf: (root: string, task: string, keys: CacheKeys) => string;
  /** Removes old entries after this file was written. */
  readonly prune: (file: string) => Promise<void>;
}

const ENTRY_SUFFIX = '.json.gz';

/** Enough to undo an edit or try other seeds without losing a result. */
export const ENTRIES_PER_TASK_MAX = 4;

/** The diagnosed results of the learner's files. */
export const LEARNER_CACHE: CacheKind = {
  isDiagnosed: true,
  snapshotSubmissions,
  fileOf: (root, task, { whole }) => join(cacheFolder(root, task), nameOfKey(whole) + ENTRY_SUFFIX),
  prune: (file) => keepNewest(file, ENTRY_SUFFIX, ENTRIES_PER_TASK_MAX),
};

const VARIANTS_SUFFIX = '.variants';

/** Enough to undo one edit of a suite. A version takes a few megabytes. */
export const TEST_VERSIONS_MAX = 2;

/**
 * The results of the variants that `grade dev check` grades, with one folder for each version of a task's tests. They
 * are not diagnosed, so they outlast a change to a mistake.
 */
export const VARIANT_CACHE: CacheKind = {
  isDiagnosed: false,
  // A generated variant is in a new temporary folder every time.
  snapshotSubmissions: (root, { submission, ...task }) =>
    takeSnapshot(root, {
      files: (task.own ?? []).map((earlier) => earlier.submission),
      values: [task, basename(submission), readFileSync(submission, 'base64')],
    }),
  fileOf: (root, task, { tests, whole }) =>
    join(cacheFolder(root, task), nameOfKey(tests) + VARIANTS_SUFFIX, nameOfKey(whole) + ENTRY_SUFFIX),
  prune: (file) => keepNewest(dirname(file), VARIANTS_SUFFIX, TEST_VERSIONS_MAX),
};
