import { createHash } from 'node:crypto';
import type { SuiteOptions } from '../../../harness/suite/binding.ts';
import type { Task } from '../../../grading/results/model.ts';
import { findFiles, type FilePatterns } from '../../../base/system/find-files.ts';
import type { Entrant } from '../uploads/download.ts';
import type { Findings } from '../uploads/find-copies.ts';
import { snapshotSharedInputs, snapshotTaskInputs } from '../../../grading/cache/result-inputs.ts';
import { takeSnapshot } from '../../../grading/cache/snapshot.ts';

/**
 * The grader's sources that affect results. The list names what is left out, so a new or moved folder counts by default.
 * Stored results include diagrams, which are built from the report's view models.
 */
const GRADER_FILES: FilePatterns = {
  required: ['grader/**/*.ts'],
  ignore: [
    'grader/{apps,bin,teaching,tools}/**',
    'grader/grading/cache/**',
    'grader/learning/{import,play,progress,study}/**',
    'grader/learning/report/{formats,html,terminal}/**',
    '**/{node_modules,testing}/**',
    '**/*.test.ts',
  ],
};

/**
 * Fingerprints each task's inputs and the grader. Only relative paths and contents are hashed, so all machines with the
 * same major version of Node.js agree. With `node`, returns the fingerprints of a machine with that major version.
 */
export async function fingerprintSuites(
  root: string,
  tasks: readonly Task[],
  node?: number,
): Promise<ReadonlyMap<string, string>> {
  const grader = takeSnapshot(root, { files: await findFiles(root, GRADER_FILES) });
  const scope = { isDiagnosed: true };
  const shared = snapshotSharedInputs(root, scope, node === undefined ? process.version : `v${node}`);
  const fingerprintOf = (task: Task): string =>
    hashOf([grader.key, shared.key, snapshotTaskInputs(root, task, scope).key, ...(task.selectedTests ?? [])]);
  return new Map(tasks.map((task) => [task.id, fingerprintOf(task)]));
}

/**
 * Fingerprints everything that determines a result: the submitted code (`handedIn`), the student's code for earlier
 * tasks that this one builds on (`own`), the tests and the seeds.
 */
export function fingerprintResult(
  { id, handedIn, own = [] }: Task,
  suiteFingerprint: string,
  options: SuiteOptions,
): string {
  return hashOf([
    id,
    suiteFingerprint,
    options.firstSeed,
    options.seeds,
    handedIn?.source,
    own.map((task) => [task.id, task.handedIn?.source]),
  ]);
}

/**
 * Fingerprints the names, attempts, due time and assigned tasks of a student or team (entrant), independently of where
 * the downloaded files are stored.
 */
export function fingerprintEntrant({ attempts, lateWork: _, ...entrant }: Entrant, tasks: readonly string[]): string {
  return hashOf([tasks, entrant, attempts.map(({ name, timing, hold }) => [name, timing, hold])]);
}

/** Returns a hash of each task's files, whatever their order and line endings, by task id. */
export function fingerprintTaskFiles(findings: readonly Findings[]): Readonly<Record<string, string>> {
  const byTask = Map.groupBy(
    findings.flatMap(({ taskFiles }) => taskFiles),
    ({ task }) => task,
  );
  const hashOfTexts = (files: Findings['taskFiles']): string =>
    hashOf([...new Set(files.map(({ source }) => source.replaceAll(/\r\n?/g, '\n')))].sort());
  return Object.fromEntries([...byTask].map(([task, files]) => [task, hashOfTexts(files)]));
}

export function hashOf(value: unknown): string {
  return createHash('sha256').update(JSON.stringify(value)).digest('hex');
}
