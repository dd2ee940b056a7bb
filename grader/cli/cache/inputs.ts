import { dirname } from 'node:path';
import glob from 'fast-glob';
import type { SuiteOptions } from '../../harness/suite/binding.ts';
import type { Task } from '../../results/model.ts';
import { findImports } from '../../workbook/find-imports.ts';
import { takeSnapshot, type Snapshot } from '../../workbook/snapshot.ts';
import type { Environment } from '../session.ts';
import { dependencies } from '../../../package.json';

// What the cache adds to `workbook/result-inputs.ts`.

/** The type check of a failing file reads these sources. The grader's code runs from its bundle. */
const TYPE_FILES = ['grader/{api,harness,protocols}/**/*.ts', '!**/*.test.ts'];

/** These show which versions are installed. */
const INSTALLED_FILES = [
  'node_modules/.package-lock.json',
  ...Object.keys(dependencies).map((name) => `node_modules/${name}/package.json`),
];

/** Reads the grader as it is installed on this machine, and its options. */
export function snapshotGrader(
  { root, toolkit }: Pick<Environment, 'root' | 'toolkit'>,
  options: SuiteOptions,
): Snapshot {
  return takeSnapshot(root, {
    files: [...filesIn(root, TYPE_FILES), ...INSTALLED_FILES, ...filesIn(dirname(toolkit.child), ['*.js'])],
    values: [options, process.version, process.platform, process.arch],
  });
}

/** Reads the learner's files for a task, and the neighbouring or imported files that may supply types. */
export function snapshotSubmissions(root: string, task: Task): Snapshot {
  const submissions = [task, ...(task.own ?? [])].map(({ submission }) => submission);
  return takeSnapshot(root, {
    files: [...submissions, ...filesIn(task.folder, ['*.ts'])],
    values: [task],
    follow: (file, text) => findImports(root, file, text),
  });
}

function filesIn(folder: string, patterns: readonly string[]): readonly string[] {
  return glob.sync([...patterns], { cwd: folder, absolute: true }).sort();
}
