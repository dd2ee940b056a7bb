import { createHash } from 'node:crypto';
import { readFileSync, statSync, type Stats } from 'node:fs';
import { dirname, resolve } from 'node:path';
import glob from 'fast-glob';
import type { SuiteOptions } from '../../harness/suite/binding.ts';
import type { Task } from '../../results/model.ts';
import { loadArchive } from '../../workbook/archive.ts';
import type { Environment } from '../session.ts';
import { dependencies } from '../../../package.json';
import { SOLUTION_FOLDERS, TASK_AND_SIBLING_FOLDERS } from '../../workbook/task-folders.ts';

const WORKBOOK_FILES = [
  '{package,tsconfig}.json',
  'tasks/tsconfig.json',
  `${TASK_AND_SIBLING_FOLDERS}/contract.ts`,
  `${TASK_AND_SIBLING_FOLDERS}/{hidden,mistakes}/**`,
  'tasks/shared-mistakes/**',
  `${SOLUTION_FOLDERS}/*.ts`,
];

/** The type check of a failing file reads these sources. The grader's code runs from its bundle. */
const TYPE_FILES = 'grader/{api,harness,protocols}/**/*.ts';

/** Lock files have a content hash of every package. The other files show which versions are installed. */
const DEPENDENCY_FILES = [
  'package-lock.json',
  'pnpm-lock.yaml',
  'yarn.lock',
  'node_modules/.package-lock.json',
  ...Object.keys(dependencies).map((name) => `node_modules/${name}/package.json`),
];

/** The state of some inputs of a grading at one moment. */
export interface Snapshot {
  /** Absolute paths. */
  readonly files: readonly string[];
  /** A hash of the contents. */
  readonly key: string;
  /** The change times of the files, which also reveal a file that was edited and then restored. */
  readonly stamp: string;
}

/** Reads the inputs that all tasks share. Throws if one is unreadable. */
export function snapshotWorkbook(
  { root, toolkit }: Pick<Environment, 'root' | 'toolkit'>,
  options: SuiteOptions,
): Snapshot {
  return snapshot(
    [
      ...filesIn(root, WORKBOOK_FILES),
      ...filesIn(root, [TYPE_FILES, '!**/*.test.ts']),
      ...filesIn(root, DEPENDENCY_FILES),
      ...filesIn(dirname(toolkit.child), ['*.js']),
    ],
    [options, process.version, process.platform, process.arch, loadArchive(root)],
  );
}

/** Whether no file of the snapshot has been written or removed since. It reads no contents. */
export function isUnchanged({ files, stamp }: Snapshot): boolean {
  return files.map((file) => stampOf(statSync(file, { throwIfNoEntry: false }))).join() === stamp;
}

/** Reads a task's own inputs: its manifest, the learner's files, and neighbouring files that may supply types. */
export function snapshotTask(task: Task, workbook: Snapshot): Snapshot {
  const submissions = [task, ...(task.own ?? [])].map(({ submission }) => submission);
  return snapshot([...submissions, ...filesIn(task.folder, ['*.ts'])], [workbook.key, task]);
}

function filesIn(folder: string, patterns: readonly string[]): readonly string[] {
  return glob
    .sync([...patterns], { cwd: folder })
    .sort()
    .map((path) => resolve(folder, path));
}

/** Synchronous, which is several times faster for hundreds of small files. */
function snapshot(files: readonly string[], values: readonly unknown[]): Snapshot {
  const contents = createHash('sha256').update(JSON.stringify(values));
  const stamps: string[] = [];
  for (const file of files) {
    const stats = statSync(file, { throwIfNoEntry: false });
    // Reading a pipe or a device might never end.
    const bytes = stats?.isFile() ? readFileSync(file) : undefined;
    contents.update(JSON.stringify([file, stats !== undefined, bytes?.length])).update(bytes ?? '');
    stamps.push(stampOf(stats));
  }
  return { files, key: contents.digest('hex'), stamp: stamps.join() };
}

function stampOf(stats: Stats | undefined): string {
  return JSON.stringify([stats?.ino, stats?.size, stats?.mtimeMs, stats?.ctimeMs]);
}
