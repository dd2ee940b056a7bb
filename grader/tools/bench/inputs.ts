// Puts a case's inputs into a copy of the workbook. They come from the repository, so every copy gets the same ones.
import { cp, readFile, rm, writeFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { writeFileWithParents } from '../../base/system/replace-file.ts';
import { loadMistakes } from '../../grading/diagnosis/load-mistakes.ts';
import type { Task } from '../../grading/results/model.ts';
import { withReference } from '../../grading/workbook/solutions.ts';
import { shortId } from '../../grading/workbook/task-names.ts';
import { randomFor } from '../../harness/kernel/random.ts';
import { classDrafts, correctDraft, type DraftSource } from './drafts.ts';
import { OUTSIDE } from './workbook-copy.ts';

/** A copy of the workbook, and the source of its inputs. */
export interface Bench extends DraftSource {
  /** The repository's tasks. */
  readonly tasks: readonly Task[];
  /** The copy's folder. */
  readonly root: string;
}

export type Preparation = (bench: Bench) => Promise<void>;

type Draft = (source: DraftSource, task: Task) => Promise<string>;

export const SUBMISSIONS = `${OUTSIDE}/submissions`;
export const OLDER_COPY = `${OUTSIDE}/older-copy`;
export const WRONG_FILE = `${OUTSIDE}/wrong.ts`;

export function taskOf({ tasks }: Pick<Bench, 'tasks'>, name: string): Task {
  const task = tasks.find(({ id }) => shortId(id) === name);
  if (!task) throw new Error(`There is no ${name}.`);
  return task;
}

/** Fills in every task with one of its designs. */
export async function solveAll(bench: Bench): Promise<void> {
  for (const task of bench.tasks) await writeSubmission(bench, task, correctDraft(bench, task));
}

/** Solves all tasks but one, which gets the draft. */
export function withDraft(name: string, draft: Draft): Preparation {
  return async (bench) => {
    const task = taskOf(bench, name);
    await solveAll(bench);
    await writeSubmission(bench, task, await draft(bench, task));
  };
}

/** For a kind of failure that a random edit seldom gives. */
export function editedReference(find: string, replacement: string): Draft {
  return async ({ repository }, task) => {
    const reference = await readFile(withReference(repository, task).submission, 'utf8');
    if (!reference.includes(find)) throw new Error(`The reference of ${task.id} no longer contains \`${find}\`.`);
    return reference.replace(find, replacement);
  };
}

export function withClass(name: string, size: number): Preparation {
  return async (bench) => {
    const task = taskOf(bench, name);
    for (const [i, draft] of (await classDrafts(bench, task, size)).entries())
      await writeFileWithParents(join(bench.root, SUBMISSIONS, `student-${i + 1}`, task.manifest.file), draft);
  };
}

/** Adds a word to one mistake's title. Each call adds another, so no round finds the result of an earlier one. */
export function rewordMistake(name: string): Preparation {
  return async (bench) => {
    const { id } = taskOf(bench, name);
    const mistakes = (await loadMistakes(bench.repository, [id])).filter(({ task }) => task === id);
    const file = join(bench.root, randomFor(bench.seed, `words of ${id}`).pick(mistakes).file);
    const text = await readFile(file, 'utf8');
    const reworded = text.replace(/\btitle:\s*['"`]/, '$&here ');
    if (reworded === text) throw new Error(`${file} has no title to change.`);
    await writeFile(file, reworded);
  };
}

/** Writes a workbook in which every task is solved, to import from. */
export async function writeOlderCopy(bench: Bench): Promise<void> {
  const root = join(bench.root, OLDER_COPY);
  await cp(join(bench.repository, 'tasks'), join(root, 'tasks'), { recursive: true });
  await solveAll({ ...bench, root });
}

/** Writes a file for task 3 that fails as no catalogued mistake does. */
export async function writeWrongFile(bench: Bench): Promise<void> {
  const offset = randomFor(bench.seed, 'wrong file').between(10, 99);
  const draft = editedReference('indices[majority - 1] ?? 0', `(indices[majority - 1] ?? 0) + ${offset}`);
  await writeFile(join(bench.root, WRONG_FILE), await draft(bench, taskOf(bench, 'task-03')));
}

/** Deletes a file or folder, given relative to the copy. */
export function without(path: string): Preparation {
  return ({ root }) => rm(join(root, path), { recursive: true, force: true });
}

function writeSubmission({ repository, root }: Bench, task: Task, code: string): Promise<void> {
  return writeFileWithParents(join(root, relative(repository, task.submission)), code);
}
