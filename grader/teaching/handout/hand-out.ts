import { readFile } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { transform } from 'esbuild';
import { NODE_TARGET } from '../../base/node-version.js';
import { findFiles, type FilePatterns } from '../../base/system/find-files.ts';
import { isInstalledPackage } from '../../bin/locate.js';
import { PACKED_SOURCES, withPackedCode } from '../../bin/packed-sources.js';
import type { LoadedMistake } from '../../grading/diagnosis/load-mistakes.ts';
import type { Task } from '../../grading/results/model.ts';
import { maxPointsOf } from '../../grading/results/points.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { publicSuitesOf } from '../../grading/workbook/manifest.ts';
import { REWORDED_TESTS_PATH, rewordedTestsOf } from '../../grading/workbook/reworded-tests.ts';
import { referencesIn } from '../../grading/workbook/solutions.ts';
import { TASK_FOLDERS, taskFolder } from '../../grading/workbook/task-folders.ts';
import { countedTasks, shortId } from '../../grading/workbook/task-names.ts';
import { buildArchive } from './build-archive.ts';
import { featuresOfArchive, readEditionContents, type EditionContents } from './edition-commands.ts';
import { adaptToEdition, isPublished } from './edition-pages.ts';
import type { Edition } from './edition.ts';
import { FIGURE_FILES, isUnusedFigureFile } from './figure-files.ts';
import {
  createPageAdapter,
  createStatementAdapter,
  withoutWalkthroughs,
  withTaskList,
  type HandoutPoints,
} from './learners-pages.ts';
import { pruneLockFile, manifestForLearners } from './learners-dependencies.ts';
import { createCitationFilter, withheldNamesOf } from './withheld-names.ts';

const MAINTAINER_FILES = [
  'grader/{tools,testing}/**',
  'grader/apps/vitest/plugin.ts',
  'templates/{new-task,hand-out}/**',
];

/** The sources of `grade site`. */
const SITE_FILES = [
  'grader/apps/web/build/site/**',
  'grader/apps/web/site/**',
  'grader/apps/web/shims/node-path.ts',
  'templates/site/**',
];

/** The sources of `grade class`, apart from those that read one upload for `grade import` and `--submission`. */
const CLASS_FILES = [
  'grader/apps/cli/commands/class/**',
  'grader/teaching/class/{deadlines,grading,output,planning,roster,storage}/**',
  'grader/teaching/class/{compare-texts,file-name-key}.ts',
  'grader/teaching/class/marking/!(holds|total-change).ts',
  'grader/teaching/class/uploads/{download,system-records}.ts',
  'templates/class.{css,html.hbs}',
];

export const OMITTED_FILES = [...MAINTAINER_FILES, ...SITE_FILES, ...CLASS_FILES];

/** The omitted modules that the table of commands imports. A hand-out has a stub for each. */
export const OMITTED_COMMANDS = ['grader/apps/cli/commands/class/class.ts', 'grader/apps/cli/commands/site.ts'];

/**
 * Files copied to the hand-out, the learners' edition of the workbook. Anything not listed, such as an instructor's
 * notes, is left out.
 */
export const LEARNER_FILES: FilePatterns = {
  required: ['tsconfig.json', 'grader/package.json', 'grader/*/**/*.{css,js,ts,tsx}', 'templates/**/*.{hbs,css,js}'],
  optional: [
    'LICENSE',
    '.editorconfig',
    '.gitignore',
    '.gitattributes',
    '.pnpmfile.cjs',
    '.yarnrc.yml',
    '.vscode/{launch,settings}.json',
    'tasks/tsconfig.json',
    'tasks/README.md',
    FIGURE_FILES,
    'tasks/ctx.md',
    'tasks/glossary.md',
    'tasks/interview-route.md',
    'tasks/production/{README,interview}.md',
    'tasks/comparisons/*.md',
    `${TASK_FOLDERS}/{README.md,contract.ts,interview.md}`,
  ],
  ignore: [...OMITTED_FILES, '**/node_modules/**', '**/testing/**', '**/*.test.ts'],
};

const LEARNER_MANUALS = [
  'README.md',
  'grader/docs/GUIDE.md',
  'grader/docs/COMMANDS.md',
  'grader/docs/PLATFORMS.md',
  'grader/docs/UPDATING.md',
  'grader/docs/CHANGELOG.md',
];

/** The text of the repository's .gitignore, which npm leaves out of a package. */
const IGNORE_FILE = `node_modules/
.grade/

# A class's download and roster are personal data.
/submissions/
/class.csv

# Written by pnpm, Yarn and Bun
/pnpm-lock.yaml
/pnpm-workspace.yaml
/yarn.lock
/.yarn/
/bun.lock
`;

export interface HandoutOptions {
  /** Include only the public test suites. */
  readonly publicOnly: boolean;
  /** Include solutions, which a learner can read after solving the task. */
  readonly solutions: boolean;
  /** Include the lessons' walkthroughs. The default is true. */
  readonly walkthroughs?: boolean;
  /** The course's mistakes, as adapted to the public tests. */
  readonly adaptedMistakes?: readonly LoadedMistake[];
}

/** Builds a hand-out in memory. Solutions and hidden tests are packed into an archive to prevent spoilers. */
export async function buildHandout(
  root: string,
  tasks: readonly Task[],
  { publicOnly, solutions, walkthroughs = true, adaptedMistakes = [] }: HandoutOptions,
): Promise<Edition & HandoutPoints> {
  const publishedTasks = publicOnly ? tasks.map(withPublicTests) : tasks;
  const { tasks: workbookTasks } = await discover(root);
  // A shared mistake may name a test of a task that is left out.
  const withheldNames = withheldNamesOf(workbookTasks, publishedTasks);
  const archive = await buildArchive(root, publishedTasks, {
    solutions,
    walkthroughs,
    publicOnly,
    withheldNames,
    adaptedMistakes,
  });
  const edition = await readEditionContents(root, publishedTasks, featuresOfArchive(archive), workbookTasks);
  return {
    workbook: '.',
    archive: { ...archive, ...(!walkthroughs && { omitsWalkthroughs: true }) },
    files: await collectPlainFiles(root, tasks, edition, walkthroughs, withheldNames),
    ...workbookPoints(tasks, publishedTasks),
  };
}

function workbookPoints(tasks: readonly Task[], publishedTasks: readonly Task[]): HandoutPoints {
  return { points: maxPointsOf(countedTasks(publishedTasks)), allPoints: maxPointsOf(countedTasks(tasks)) };
}

export function withPublicTests(task: Task): Task {
  const tests = task.manifest.tests.filter(({ suite }) => publicSuitesOf(task.manifest).includes(suite));
  // A step's example would reveal the name of a withheld test, and its question is about that test's run.
  const steps = task.manifest.steps?.map((step) => {
    const { example, question: _question, ...withoutExample } = step;
    return tests.some(({ name }) => name === example) ? step : withoutExample;
  });
  const published = { ...task, manifest: { ...task.manifest, ...(steps && { steps }), tests } };
  return withPointsWithheld(published, maxPointsOf([task]) - maxPointsOf([published]));
}

export function withPointsWithheld(task: Task, withheldPoints: number): Task {
  return withheldPoints > 0 ? { ...task, manifest: { ...task.manifest, withheldPoints } } : task;
}

function formatJson(value: unknown): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}

/** Returns the contents of the handout's plain files (those outside the archive), by path. */
async function collectPlainFiles(
  root: string,
  tasks: readonly Task[],
  edition: EditionContents,
  walkthroughs: boolean,
  withheldNames: ReadonlySet<string>,
): Promise<ReadonlyMap<string, string | Buffer>> {
  const publishedTasks = edition.tasks;
  // A package has no development files, lock file or .gitignore.
  const isPackage = isInstalledPackage(root);
  // Throws if an excluded folder was renamed, since it would otherwise be shipped to learners.
  if (!isPackage) await findFiles(root, { required: OMITTED_FILES });
  const paths = (await findFiles(root, LEARNER_FILES)).filter((path) => isPublished(path, tasks));
  const files = new Map<string, string | Buffer>(
    await Promise.all(paths.map(async (path) => [path, await readFile(join(root, path))] as const)),
  );
  const edit = async (path: string, change: (text: string) => string): Promise<unknown> =>
    files.set(path, change(await readFile(join(root, path), 'utf8')));
  const stub = await readFile(join(root, 'templates/hand-out/omitted-command.ts.hbs'), 'utf8');
  for (const path of OMITTED_COMMANDS) {
    const context = posix.relative(posix.dirname(path), 'grader/apps/cli/command-context.ts');
    files.set(path, stub.replace('{{context}}', context));
  }
  const sources = [...files].flatMap(([path, contents]) => (path.startsWith('grader/') ? [contents.toString()] : []));
  const manifest = manifestForLearners(await readFile(join(root, 'package.json'), 'utf8'), sources);
  for (const path of PACKED_SOURCES) files.set(path, await packSource(await readFile(join(root, path), 'utf8')));
  files.set('package.json', formatJson(manifest));
  if (isPackage) files.set('.gitignore', IGNORE_FILE);
  else await edit('package-lock.json', (text) => pruneLockFile(manifest, text));
  // Unpacking an update removes no file, so the compiler must read only those of the grader's sources that tasks import.
  await edit('tsconfig.json', (text) => text.replace(/"include": \[.*?\]/, '"include": ["tasks"]'));
  const hasAllTasks = [...referencesIn(root).keys()].every((id) => tasks.some((task) => task.id === id));
  const adaptPage = await createPageAdapter(root, {
    ...workbookPoints(tasks, publishedTasks),
    walkthroughs,
    tasks: tasks.map(({ id }) => shortId(id)),
    hasAllTasks,
  });
  for (const page of LEARNER_MANUALS)
    await edit(page, (text) => adaptPage(hasAllTasks ? text : withTaskList(text, tasks)));
  files.set(REWORDED_TESTS_PATH, formatJson(rewordedTestsOf(publishedTasks)));
  for (const [i, { id, manifest }] of publishedTasks.entries()) {
    files.set(`${taskFolder(id)}/task.json`, formatJson(manifest));
    await edit(
      `${taskFolder(id)}/README.md`,
      createStatementAdapter({
        points: maxPointsOf(publishedTasks.slice(i, i + 1)),
        allPoints: maxPointsOf(tasks.slice(i, i + 1)),
      }),
    );
  }
  const withoutCitations = createCitationFilter(withheldNames);
  for (const [path, contents] of files) {
    if (!path.endsWith('.md')) continue;
    const text = walkthroughs ? contents.toString() : withoutWalkthroughs(contents.toString());
    files.set(path, withoutCitations(adaptToEdition(text, path, edition)));
  }
  const pageTexts = [...files].flatMap(([path, contents]) => (path.endsWith('.md') ? [contents.toString()] : []));
  return new Map([...files].filter(([path]) => !isUnusedFigureFile(path, pageTexts)));
}

/** Makes a source of the grader unreadable, apart from the types that a learner's editor needs. */
export async function packSource(source: string): Promise<string> {
  const { ts } = await import('ts-morph');
  const { outputText } = ts.transpileDeclaration(source, { compilerOptions: { removeComments: true, strict: true } });
  const { code } = await transform(source, { loader: 'ts', format: 'esm', target: NODE_TARGET, minify: true });
  return withPackedCode(outputText, code);
}
