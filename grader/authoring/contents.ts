import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { dirname, join, relative, resolve } from 'node:path';
import glob from 'fast-glob';
import { unknownFields } from '../api/validation/schema.ts';
import type { ManifestTest, Task } from '../results/model.ts';
import { linkTargets, parseMarkdown, tableRows } from '../support/markdown.ts';

const POINTS = 20;

/** A mistake, and the path of its file in the workbook. */
export interface MistakeFile {
  readonly id: string;
  readonly file: string;
  readonly affects?: readonly string[];
}

/** A mistake planted in some task's reference or design. */
export interface Planted {
  readonly mistake: string;
  readonly second: boolean;
}

/** Sentences about what a task's folder lacks. */
export async function contentProblems(root: string, task: Task): Promise<readonly string[]> {
  const folder = nameOf(root, task.folder);
  const missing = ['README.md', 'contract.ts', 'interview.md', 'mistakes']
    .filter((name) => !existsSync(join(task.folder, name)))
    .map((name) => `${folder}/${name} is missing.`);
  return [
    ...missing,
    ...(await unlistedSuites(task, folder)),
    ...testListProblems(task, folder),
    ...pointProblems(task, folder),
    ...(await linkProblems(root, task)),
  ];
}

/** Nobody would ever run them. */
async function unlistedSuites({ folder, manifest }: Task, shown: string): Promise<readonly string[]> {
  const suites = (await glob('*.test.ts', { cwd: join(folder, 'hidden') })).map((file) =>
    file.replace(/\.test\.ts$/, ''),
  );
  const unlisted = suites.filter((suite) => !manifest.tests.some((test) => test.suite === suite));
  return unlisted.map(
    (suite) => `${shown}/hidden/${suite}.test.ts is never run: list its tests in ${suite}.json beside it.`,
  );
}

function testListProblems({ manifest }: Task, folder: string): readonly string[] {
  const known: readonly (keyof ManifestTest)[] = ['name', 'points', 'source'];
  return manifest.tests.flatMap(({ suite, added, ...test }) =>
    unknownFields(test, known, `${folder}/${added ? `hidden/${suite}.json` : 'task.json'}: the test “${test.name}”`),
  );
}

function pointProblems({ manifest }: Task, folder: string): readonly string[] {
  const own = manifest.tests.filter(({ added }) => !added);
  const without = own.filter(({ points }) => points === 0);
  const sum = own.reduce((total, { points }) => total + points, 0);
  return [
    ...without.map(({ name }) => `${folder}/task.json: the test “${name}” has no points.`),
    ...(sum === POINTS ? [] : [`${folder}/task.json: the points sum to ${sum}, not to ${POINTS}.`]),
  ];
}

async function linkProblems(root: string, task: Task): Promise<readonly string[]> {
  const pages = ['README.md', 'interview.md'].map((name) => join(task.folder, name));
  const problems = await Promise.all(
    pages.map(async (page) => deadLinks(root, page, await readFile(page, 'utf8').catch(() => ''))),
  );
  return problems.flat();
}

/** Sentences about what the side-by-side tables of `tasks/comparisons` lack. */
export async function comparisonProblems(root: string): Promise<readonly string[]> {
  const pages = await glob('tasks/comparisons/*.md', { cwd: root, absolute: true });
  const problems = await Promise.all(
    pages.sort().map(async (page) => {
      const text = await readFile(page, 'utf8');
      return [...lacksOf(text).map((lack) => `${nameOf(root, page)} ${lack}.`), ...deadLinks(root, page, text)];
    }),
  );
  return problems.flat();
}

/** A comparison is a title, a table, a verdict, where to measure it, and sources. */
export function lacksOf(comparison: string): readonly string[] {
  const { blocks, source } = parseMarkdown(comparison);
  const table = blocks.find(({ token }) => token.tag === 'table');
  const rows = table ? tableRows(table) : [];
  const delimiterRow = table ? source(table.start + 1, table.start + 2) : '';
  // The parser pads or cuts body rows silently but rejects a header of the wrong length, so try each row as the header.
  const isRectangular = rows.every(
    ({ start, end }) => parseMarkdown(`${source(start, end)}\n${delimiterRow}`).blocks[0]?.token.tag === 'table',
  );
  return [
    ...(blocks[0]?.token.tag === 'h1' && blocks[0].text !== '' ? [] : ['has no title in its first line']),
    ...(rows.length > 1 ? [] : ['has no table']),
    ...(isRectangular ? [] : ['has a table whose rows are not all of one length']),
    ...['**Verdict.**', '## Measure it', '## Sources']
      .filter((words) => !blocks.some(({ start, end }) => source(start, end).startsWith(words)))
      .map((words) => `has no “${words}”`),
  ];
}

function deadLinks(root: string, page: string, text: string): readonly string[] {
  const dead = linksIn(text).filter((link) => !existsSync(resolve(dirname(page), link)));
  return dead.map((link) => `${nameOf(root, page)} links to ${link}, which does not exist.`);
}

function nameOf(root: string, path: string): string {
  return relative(root, path).replaceAll('\\', '/');
}

/** Links and pictures that lead to files, without their anchors; what stands in code is none. */
export function linksIn(markdown: string): readonly string[] {
  return linkTargets(markdown)
    .map((target) => target.replace(/#.*$/, ''))
    .filter((target) => target !== '' && !/^[a-z][a-z+.-]*:/i.test(target));
}

/** Whether mistakes and the mutants that prove them belong together: none without the other. */
export function plantProblems(mistakes: readonly MistakeFile[], planted: readonly Planted[]): readonly string[] {
  return mistakes.flatMap(({ id, file }) => {
    const missing = [false, true].filter(
      (second) => !planted.some((one) => one.mistake === id && one.second === second),
    );
    const kinds = missing.map((second) => (second ? 'second' : 'first'));
    return kinds.length === 0
      ? []
      : [
          `${file} has no ${kinds.join(' and no ')} mutant: add one for ${id} to mutants.ts or <name>.mutants.ts, so that its signals are tested.`,
        ];
  });
}

/** Mistakes that spoil what the learner doesn't write would never be named. */
export function spoilProblems(mistakes: readonly MistakeFile[], exported: readonly string[]): readonly string[] {
  return mistakes.flatMap(({ file, affects = [] }) => {
    const unknown = affects.filter((name) => !exported.includes(name));
    return unknown.map((name) => `${file}: \`affects\` names ${name}, which is not among the exports in task.json.`);
  });
}

/** Mutants of a mistake that has no file. */
export function namelessPlants(
  known: readonly MistakeFile[],
  task: string,
  planted: readonly Planted[],
): readonly string[] {
  const nameless = planted.map(({ mistake }) => mistake).filter((mistake) => !known.some(({ id }) => id === mistake));
  return [...new Set(nameless)].map(
    (id) => `solutions/${task}/mutants.ts refers to ${id}, and no file in a mistakes/ folder has that id.`,
  );
}
