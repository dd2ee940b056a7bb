import glob from 'fast-glob';
import type { Task } from '../results/model.ts';
import { globWorkbook, loadArchive } from './archive.ts';
import { findImports, findValueImports } from './find-imports.ts';
import { referencesIn } from './reference-in.ts';
import { takeSnapshot, type Snapshot } from './snapshot.ts';
import { taskFolder } from './task-folders.ts';

// What a task's result depends on, for both the learner's cache and a class's stored results. Each of those adds the
// submission, the seeds and the grader's own code.

/** Compiler settings, and lock files, which have a content hash of every package. */
const PROJECT_FILES = [
  'package.json',
  'tsconfig.json',
  'tasks/tsconfig.json',
  'package-lock.json',
  'pnpm-lock.yaml',
  'yarn.lock',
];

/** Reads the inputs that all tasks share. The major version of Node.js decides which built-ins exist. */
export function snapshotSharedInputs(root: string): Snapshot {
  return takeSnapshot(root, {
    files: [...PROJECT_FILES, ...sharedEntryPoints(root)],
    values: [process.version.split('.')[0], loadArchive(root)],
    // Following types would make every contract an input of every task.
    follow: (file, text) => findValueImports(root, file, text),
  });
}

/** Reads the inputs of one task, including the files that they import from anywhere else. */
export function snapshotTaskInputs(root: string, task: Task): Snapshot {
  return takeSnapshot(root, {
    files: [
      ...[task, ...(task.own ?? [])].flatMap(({ id }) => [
        `${taskFolder(id)}/task.json`,
        `${taskFolder(id)}/contract.ts`,
      ]),
      ...taskEntryPoints(root, task),
      // Lists of added tests, and data that a suite may read without importing it.
      ...glob.sync(`${taskFolder(task.id)}/hidden/**`, { cwd: root }).sort(),
    ],
    follow: (file, text) => findImports(root, file, text),
  });
}

/** The code that runs for every task, on disk or in the archive. Any reference can be part of a simulated node. */
export function sharedEntryPoints(root: string): readonly string[] {
  return [...referencesIn(root).values(), ...globWorkbook(root, 'tasks/shared-mistakes/*.ts')];
}

/** A task's suites and mistakes, on disk or in the archive. */
export function taskEntryPoints(root: string, { id, manifest }: Task): readonly string[] {
  return [
    ...new Set(manifest.tests.map(({ suite }) => `${taskFolder(id)}/hidden/${suite}.test.ts`)),
    ...globWorkbook(root, `${taskFolder(id)}/mistakes/*.ts`),
  ];
}
