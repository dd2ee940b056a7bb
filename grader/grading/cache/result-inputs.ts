import { join } from 'node:path';
import type { Task } from '../results/model.ts';
import { globWorkbook, loadArchive } from '../workbook/archive.ts';
import { createImportFinder } from './find-imports.ts';
import { mutantOutcomesFiles } from '../workbook/mutant-outcomes.ts';
import { referencesIn } from '../workbook/solutions.ts';
import { listFiles, takeSnapshot, type Snapshot } from './snapshot.ts';
import { taskFolder } from '../workbook/task-folders.ts';

// What a task's result depends on, for both the learner's cache and a class's stored results. Each of those adds the
// submission, the seeds and the grader's own code. Imports are found by searching the text, so a cached run loads no
// compiler. A computed path, or a file read with `fs`, counts only inside `hidden/` or `mistakes/`.

/** Compiler settings, and lock files, which have a content hash of every package. */
const PROJECT_FILES = [
  'package.json',
  'tsconfig.json',
  'tasks/tsconfig.json',
  'package-lock.json',
  'pnpm-lock.yaml',
  'yarn.lock',
];

export interface InputScope {
  /** Whether the result is diagnosed, and so depends on the mistakes too. */
  readonly isDiagnosed: boolean;
}

/** Reads the inputs that all tasks share. The major version of Node.js decides which built-ins exist. */
export function snapshotSharedInputs(root: string, scope: InputScope, nodeVersion: string = process.version): Snapshot {
  return takeSnapshot(root, {
    files: [...PROJECT_FILES, ...sharedEntryPoints(root, scope)],
    values: [nodeVersion.split('.')[0], loadArchive(root)],
    // Following types would make every contract an input of every task.
    follow: createImportFinder(root, { skipTypes: true }),
  });
}

/** Reads the inputs of one task, including the files that they import from anywhere else. */
export function snapshotTaskInputs(root: string, task: Task, { isDiagnosed }: InputScope): Snapshot {
  const { own: earlierTasks = [] } = task;
  return takeSnapshot(root, {
    files: [
      ...[task, ...earlierTasks].map(({ id }) => `${taskFolder(id)}/task.json`),
      `${taskFolder(task.id)}/contract.ts`,
      ...(isDiagnosed ? mutantOutcomesFiles(root, task.id) : []),
      // Whole folders, because they also hold lists of added tests, and data that a suite may read.
      ...['hidden', ...(isDiagnosed ? ['mistakes'] : [])].flatMap((name) =>
        listFiles(join(root, taskFolder(task.id), name)),
      ),
    ],
    follow: createImportFinder(root),
  });
}

/** The code that runs for every task, on disk or in the archive. Any reference can be part of a simulated node. */
export function sharedEntryPoints(root: string, { isDiagnosed }: InputScope): readonly string[] {
  return [...referencesIn(root).values(), ...(isDiagnosed ? globWorkbook(root, 'tasks/shared-mistakes/*.ts') : [])];
}

/** The code among a task's inputs that runs: its suites and mistakes, on disk or in the archive. */
export function taskEntryPoints(root: string, { id, manifest }: Task, { isDiagnosed }: InputScope): readonly string[] {
  return [
    ...new Set(manifest.tests.map(({ suite }) => `${taskFolder(id)}/hidden/${suite}.test.ts`)),
    ...(isDiagnosed ? globWorkbook(root, `${taskFolder(id)}/mistakes/*.ts`) : []),
  ];
}
