import { existsSync } from 'node:fs';
import { chmod, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { findFiles, type FilePatterns } from '../support/find-files.ts';
import { PUBLIC_SUITES } from '../workbook/manifest.ts';
import type { Task } from '../results/model.ts';
import { maxPointsOf } from '../results/total-points.ts';
import { packSeal, SEAL, unpackSeal } from '../workbook/sealed-files.ts';
import { pageFor, manifestForLearners, statementFor, type Points } from './learners-pages.ts';
import { lockWith } from './lock-for-learners.ts';
import { makeSeal } from './make-seal.ts';

const MAINTAINER_FILES = ['grader/{bench,quality,testing}/**', 'templates/{new-task,hand-out}/**'];

/** Files copied to the hand-out. Anything not listed, such as an instructor's notes, is left out. */
const LEARNER_FILES: FilePatterns = {
  required: ['tsconfig.json', 'grader/package.json', 'grader/*/**/*.{css,js,ts}', 'templates/**/*.{hbs,css,js}'],
  optional: [
    'LICENSE',
    '.editorconfig',
    '.gitignore',
    '.gitattributes',
    '.vscode/{launch,settings}.json',
    'tasks/tsconfig.json',
    'tasks/glossary.md',
    'tasks/comparisons/*.md',
    'tasks/task-*/{README.md,contract.ts,interview.md}',
  ],
  ignore: [...MAINTAINER_FILES, '**/node_modules/**', '**/testing/**', '**/*.test.ts'],
};

/** What learners get besides what everybody gets. */
export interface Giving {
  /** Of the tests, only the public ones. */
  readonly publicOnly: boolean;
  /** Solutions to read, for whoever has solved a task. */
  readonly solutions: boolean;
}

export interface HandOut extends Points {
  readonly files: number;
}

/** Writes the edition for learners into a folder: a new one, or that of an earlier hand-out, where the learner's own files stay. */
export async function handOut(
  root: string,
  tasks: readonly Task[],
  folder: string,
  { publicOnly, solutions }: Giving,
): Promise<HandOut | { readonly problem: string }> {
  const earlier = await readFile(join(folder, SEAL)).catch(() => null);
  if (!earlier && (await isTaken(folder)))
    return {
      problem: `${folder} has something else in it, and nothing was written: name a folder that is new, empty, or an earlier hand-out.`,
    };
  const given = publicOnly ? tasks.map(withPublicTests) : tasks;
  const [files, seal] = await Promise.all([openFiles(root, tasks, given, solutions), makeSeal(root, given, solutions)]);
  for (const file of (earlier && unpackSeal(earlier)?.open) ?? [])
    if (!files.has(file)) await rm(join(folder, file), { force: true });
  // The seal first: should this be interrupted, it says that the folder is ours to go on with.
  const all = new Map([[SEAL, packSeal({ ...seal, open: [...files.keys()] })], ...files]);
  for (const [file, contents] of all) {
    await mkdir(dirname(join(folder, file)), { recursive: true });
    await writeFile(join(folder, file), contents);
    // Else npm would set the mode, and git would take that for a change of the learner's.
    if (contents.toString().startsWith('#!')) await chmod(join(folder, file), 0o755);
  }
  return { files: all.size, points: maxPointsOf(given), allPoints: maxPointsOf(tasks) };
}

/** A new repository, with nothing but git's own folder in it, is as good as empty. */
async function isTaken(folder: string): Promise<boolean> {
  if (!existsSync(folder)) return false;
  const names = await readdir(folder).catch(() => ['not a folder']);
  return names.some((name) => name !== '.git');
}

function withPublicTests(task: Task): Task {
  const { tests, publicSuites = PUBLIC_SUITES } = task.manifest;
  return { ...task, manifest: { ...task.manifest, tests: tests.filter(({ suite }) => publicSuites.includes(suite)) } };
}

/** All that learners may read, by path. */
async function openFiles(
  root: string,
  tasks: readonly Task[],
  given: readonly Task[],
  solutions: boolean,
): Promise<ReadonlyMap<string, string | Buffer>> {
  // A stale exclusion would ship the renamed folder to learners.
  await findFiles(root, { required: MAINTAINER_FILES });
  const paths = await findFiles(root, LEARNER_FILES);
  const files = new Map<string, string | Buffer>(
    await Promise.all(paths.map(async (path) => [path, await readFile(join(root, path))] as const)),
  );
  const edit = async (path: string, change: (text: string) => string): Promise<unknown> =>
    files.set(path, change(await readFile(join(root, path), 'utf8')));
  const manifest = manifestForLearners(await readFile(join(root, 'package.json'), 'utf8'));
  files.set('package.json', `${JSON.stringify(manifest, null, 2)}\n`);
  await edit('package-lock.json', (text) => lockWith(manifest.devDependencies, text));
  const pageOf = await pageFor(root, { points: maxPointsOf(given), allPoints: maxPointsOf(tasks) }, solutions);
  for (const page of ['README.md', 'grader/docs/COMMANDS.md', 'grader/docs/UPDATING.md']) await edit(page, pageOf);
  for (const [i, { id, manifest }] of given.entries()) {
    files.set(`tasks/${id}/task.json`, `${JSON.stringify(manifest, null, 2)}\n`);
    await edit(
      `tasks/${id}/README.md`,
      statementFor({ points: maxPointsOf(given.slice(i, i + 1)), allPoints: maxPointsOf(tasks.slice(i, i + 1)) }),
    );
  }
  return files;
}
