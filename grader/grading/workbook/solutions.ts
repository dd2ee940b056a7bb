import { readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { UsageError } from '../../base/usage-error.ts';
import type { Task } from '../results/model.ts';
import { globWorkbook, archiveKey, loadArchive } from './archive.ts';
import { SOLUTION_FOLDERS, solutionFolder } from './task-folders.ts';

/** The path of a task's reference solution; null unless there is exactly one. */
export function referenceIn(root: string, task: string): string | null {
  return referencesIn(root, task).get(task) ?? null;
}

/** Whether a file under `solutions/` is a solution, and not a test, a list of mutants or a plan of checkpoints. */
export function isDesignFile(path: string): boolean {
  return (
    path.endsWith('.ts') &&
    !path.endsWith('/steps/checkpoints.ts') &&
    !/(\.test|^mutants|\.mutants)\.ts$/.test(basename(path))
  );
}

/** Returns the paths of reference solutions by task id. A reference is the only solution at the top of its folder. */
export function referencesIn(root: string, task?: string): ReadonlyMap<string, string> {
  const byTask = new Map<string, string[]>();
  for (const file of globWorkbook(root, `${task === undefined ? SOLUTION_FOLDERS : solutionFolder(task)}/*.ts`)) {
    const folder = basename(dirname(file));
    if (isDesignFile(file)) byTask.set(folder, [...(byTask.get(folder) ?? []), join(root, file)]);
  }
  return new Map(
    [...byTask].flatMap(([folder, [file, ...others]]) =>
      file !== undefined && others.length === 0 ? [[folder, file] as const] : [],
    ),
  );
}

/** Returns the task with its reference in place of the learner's file, also for the earlier tasks that it builds on. */
export function withReference(root: string, { id, folder, manifest }: Task): Task {
  const submission = referenceIn(root, id);
  if (submission === null)
    throw new UsageError(
      `This workbook has no reference solution for ${id}. ${solutionFolder(id)} needs exactly one TypeScript file besides its mutants.`,
    );
  return { id, folder, manifest, submission, isReference: true };
}

/** The name of the reference solution among a task's designs (its correct solutions). */
export const REFERENCE = 'reference';

/** Returns the paths of a task's designs by name, the reference first. Null if their sources are unavailable. */
export function designsIn(root: string, task: string): ReadonlyMap<string, string> | null {
  const reference = referenceIn(root, task);
  if (reference === null || designText(root, reference) === null) return null;
  const accepted = globWorkbook(root, `${solutionFolder(task)}/accepted/*.ts`);
  return new Map([
    [REFERENCE, reference],
    ...accepted.map((file) => [basename(file, '.ts'), join(root, file)] as const),
  ]);
}

/** Reads a design's source from disk or from the learner edition's packed archive. Null if the course withholds it. */
export function designText(root: string, file: string): string | null {
  const archive = loadArchive(root);
  return archive ? (archive.designs?.[archiveKey(root, file)] ?? null) : readFileSync(file, 'utf8');
}

/** Says in a sentence or two what sets a design apart. */
export function describeDesign(root: string, name: string, file: string): string {
  return name === REFERENCE ? "The lesson's design." : designSummary(designText(root, file) ?? '');
}

/** A shorter first sentence, such as "PreVote (thesis §9.6).", rarely explains a design. */
const SUMMARY_LENGTH_MIN = 60;

/** Returns the first one or two sentences of a design's opening comment. Empty if it has none. */
export function designSummary(text: string): string {
  const [comment = ''] = /^(?:\/\/.+\r?\n)+/.exec(text) ?? [];
  const description = comment
    .replaceAll(/\s*(?:^|\n)\/\/\s*/g, ' ')
    .replace(/^\s*(?:Another correct design: )?/, '')
    .replace(/^[a-z](?=[a-z]* )/, (letter) => letter.toUpperCase());
  const [first = '', second = ''] = description.split(/(?<=\.)(?<!\b(?:al|e\.g|i\.e)\.) /);
  return (first.length < SUMMARY_LENGTH_MIN ? `${first} ${second}` : first).trim();
}

/** Returns the files of the correct solutions in which bugs from public reports were rebuilt. */
export function realBugDesignsIn(root: string, task: string): readonly string[] {
  return globWorkbook(root, `${solutionFolder(task)}/real-bugs/*.ts`).map((file) => join(root, file));
}

/** Returns the files of all of a task's correct solutions: its designs, and those for bugs from public reports. */
export function solutionFilesIn(root: string, task: string): readonly string[] {
  return [...(designsIn(root, task)?.values() ?? []), ...realBugDesignsIn(root, task)];
}
