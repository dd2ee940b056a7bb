import { dirname, join } from 'node:path';
import type { SuiteOptions } from '../../harness/suite/binding.ts';
import type { Task } from '../results/model.ts';
import { createImportFinder } from './find-imports.ts';
import { listFiles, takeSnapshot, type Snapshot } from './snapshot.ts';
import { dependencies } from '../../../package.json';
import type { Toolkit } from '../runner/toolkit.ts';

// Inputs whose change invalidates a cached result: the installed grader, its options and the learner's files. The
// others are in `result-inputs.ts`.

/** The type check of a failing file reads these sources. The grader's code runs from its bundle. */
const TYPE_FOLDERS = ['grader/api', 'grader/harness', 'grader/protocols'];

/** These show which versions are installed. */
const INSTALLED_FILES = [
  'node_modules/.package-lock.json',
  ...Object.keys(dependencies).map((name) => `node_modules/${name}/package.json`),
];

/** Reads the grader as it is installed on this machine, and its options. */
export function snapshotGrader(root: string, toolkit: Toolkit, options: SuiteOptions): Snapshot {
  return takeSnapshot(root, {
    files: [
      ...TYPE_FOLDERS.flatMap((folder) => listFiles(join(root, folder))).filter((file) =>
        /(?<!\.test)\.ts$/.test(file),
      ),
      ...INSTALLED_FILES,
      ...listFiles(dirname(toolkit.child), 1).filter((file) => file.endsWith('.js')),
    ],
    values: [options, process.version, process.platform, process.arch],
  });
}

/** Reads the learner's files for a task, and the neighbouring or imported files that may supply types. */
export function snapshotSubmissions(root: string, task: Task): Snapshot {
  const submissions = [task, ...(task.own ?? [])].map(({ submission }) => submission);
  return takeSnapshot(root, {
    files: [...submissions, ...listFiles(task.folder, 1).filter((file) => file.endsWith('.ts'))],
    values: [task],
    follow: createImportFinder(root),
  });
}
