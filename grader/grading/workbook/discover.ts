import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import glob from 'fast-glob';
import { loadArchive } from './archive.ts';
import { parseAddedTests, parseManifest, withOutcomes, withEarlierTasks } from './manifest.ts';
import type { BrokenTask, Discovery, Task } from '../results/model.ts';
import { referenceIn } from './solutions.ts';
import { compareTaskIds, isCopyOf } from './task-names.ts';
import { outcomesFile, TASK_AND_SIBLING_FOLDERS, TASK_FOLDERS, taskFolder, taskIdOf } from './task-folders.ts';

export interface Workbook {
  /** The workbook's folder. */
  readonly root: string;
  /** Returns the workbook's tasks. They are read on first use and then cached, except in watch mode. */
  readonly loadTasks: () => Promise<Discovery>;
}

/** Finds the numbered tasks of a workbook and then its electives, each with the learner's own file as its submission. */
export async function discover(root: string): Promise<Discovery> {
  const files = (
    await glob([`${TASK_FOLDERS}/{task.json,hidden/*.json}`, `${TASK_AND_SIBLING_FOLDERS}/*.ts`], { cwd: root })
  ).sort();
  const manifests = files.filter((file) => file === `${taskFolder(taskIdOf(file) ?? '')}/task.json`);
  const found = await Promise.all(
    manifests.map((file) =>
      readTask(
        root,
        file,
        files.filter((other) => dirname(other) === `${dirname(file)}/hidden`),
      ),
    ),
  );
  found.sort((a, b) => compareTaskIds(a.id, b.id));
  const readable = withoutCopies(
    root,
    found.filter((one): one is Task => 'manifest' in one),
  );
  const tasks = readable.filter(({ id }) => !isWithdrawn(root, id));
  return {
    tasks: tasks.map((task) => withEarlierTasks(withCopies(task, files), tasks)),
    broken: found.filter((one): one is BrokenTask => 'message' in one && !isWithdrawn(root, one.id)),
    withdrawn: readable.filter((task) => !tasks.includes(task)),
  };
}

/** Unpacking a hand-out over an older one replaces the archive, but removes no task's folder. */
function isWithdrawn(root: string, id: string): boolean {
  const archive = loadArchive(root);
  if (!archive || existsSync(join(root, taskFolder(id), 'hidden'))) return false;
  return !Object.keys(archive.starters).some((file) => taskIdOf(file) === id);
}

/**
 * Drops copies of task folders. The original is the one with a reference solution, or else the one with the shortest
 * name.
 */
function withoutCopies(root: string, tasks: readonly Task[]): readonly Task[] {
  return tasks.filter((task) => {
    const same = tasks.filter(
      (other) => other === task || isCopiedFile(other, `${taskFolder(task.id)}/${task.manifest.file}`),
    );
    if (same.length === 1) return true;
    const [original] = [...same].sort(
      (a, b) =>
        Number(referenceIn(root, b.id) !== null) - Number(referenceIn(root, a.id) !== null) ||
        a.id.length - b.id.length,
    );
    return original === task;
  });
}

/** Records copies of the learner's file in duplicated task folders, so that the report can list them as ignored. */
function withCopies(task: Task, files: readonly string[]): Task {
  const copies = files.filter((file) => isCopiedFile(task, file));
  return copies.length > 0 ? { ...task, copies } : task;
}

function isCopiedFile({ id, manifest }: Task, file: string): boolean {
  const folder = dirname(file);
  return (
    basename(file) === manifest.file && dirname(folder) === dirname(taskFolder(id)) && isCopyOf(id, basename(folder))
  );
}

/** Reads a task's manifest and appends the extra tests listed in `hidden/*.json`. */
async function readTask(root: string, file: string, lists: readonly string[]): Promise<Task | BrokenTask> {
  const folder = join(root, dirname(file));
  const id = basename(folder);
  const manifest = parseManifest(await readFile(join(root, file), 'utf8'));
  if (!('title' in manifest)) return { id, message: `${file} can't be used: ${manifest.join('; ')}.` };
  // A hand-out has no such file, because its task.json includes the outcomes.
  const outcomes = manifest.checkpoints ? await readFile(join(root, outcomesFile(id)), 'utf8').catch(() => '{}') : '{}';
  const tests = [...withOutcomes(manifest.tests, outcomes)];
  for (const list of lists) {
    const added = parseAddedTests(await readFile(join(root, list), 'utf8'), basename(list, '.json'));
    if ('problems' in added) return { id, message: `${list} can't be used: ${added.problems.join('; ')}.` };
    tests.push(...added);
  }
  return { id, folder, manifest: { ...manifest, tests }, submission: join(folder, manifest.file) };
}
