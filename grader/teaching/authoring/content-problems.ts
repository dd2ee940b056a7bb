import glob from 'fast-glob';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { linkTargets, parseMarkdown, tableRows } from '../../base/markdown/markdown.ts';
import { pathIn } from '../../base/system/relative-paths.ts';
import { unknownFields } from '../../base/text/typos.ts';
import type { LoadedChecklistItem } from '../../grading/diagnosis/load-mistakes.ts';
import type { ManifestTest, Task } from '../../grading/results/model.ts';
import { titleOf, hasNameOrTitle } from '../../grading/results/test-title.ts';
import { unlistedSuiteProblems } from '../../grading/workbook/unlisted-suites.ts';

const POINTS_PER_TASK = 20;

/** A catalogued learner mistake, its file relative to the workbook, and the task functions that it affects. */
export interface MistakeFile {
  readonly id: string;
  readonly file: string;
  readonly signals?: readonly unknown[];
  readonly affects?: readonly string[];
  readonly fixes?: Readonly<Record<string, string>>;
}

/** The mistake that a mutant contains. `second` marks another way to write that mistake. */
export interface MutantLabel {
  readonly mistake: string;
  readonly second: boolean;
}

/** Checks a task's folder for missing files, unlisted suites, unknown test fields, wrong points and dead links. */
export async function contentProblems(root: string, task: Task): Promise<readonly string[]> {
  const folder = pathIn(root, task.folder);
  const missing = ['README.md', 'contract.ts', 'interview.md', 'mistakes']
    .filter((name) => !existsSync(join(task.folder, name)))
    .map((name) => `${folder}/${name} is missing.`);
  return [
    ...missing,
    ...(await unlistedSuiteProblems(task)),
    ...testListProblems(task, folder),
    ...pointProblems(task, folder),
    ...stepProblems(task, folder),
    ...(await linkProblems(root, task)),
  ];
}

function testListProblems({ manifest }: Task, folder: string): readonly string[] {
  const allowed: readonly (keyof ManifestTest)[] = ['name', 'title', 'step', 'points', 'source', 'openRows'];
  return manifest.tests.flatMap(({ suite, added, beforeStep: _recorded, ...test }) =>
    unknownFields(
      test,
      allowed,
      `${folder}/${added ? `hidden/${suite}.json` : 'task.json'}: the test “${titleOf(test)}”`,
    ),
  );
}

function pointProblems({ manifest }: Task, folder: string): readonly string[] {
  // `added` marks an instructor's extra tests, whose points are on top of the standard total.
  const builtIn = manifest.tests.filter(({ added }) => !added);
  const zeroPointTests = builtIn.filter(({ points }) => points === 0);
  const sum = builtIn.reduce((total, { points }) => total + points, 0);
  return [
    ...zeroPointTests.map((test) => `${folder}/task.json: the test “${titleOf(test)}” has no points.`),
    ...(sum === POINTS_PER_TASK ? [] : [`${folder}/task.json: the points sum to ${sum}, not to ${POINTS_PER_TASK}.`]),
  ];
}

/** If a task has steps, each step needs a test, and each export a step. */
function stepProblems({ manifest: { steps = [], tests, exports } }: Task, folder: string): readonly string[] {
  if (steps.length === 0) return [];
  return [
    ...steps.flatMap((_, i) => (tests.some(({ step }) => step === i + 1) ? [] : [`step ${i + 1} has no test`])),
    ...exports.flatMap((name) =>
      steps.some(({ functions }) => functions.includes(name)) ? [] : [`no step has ${name} among its functions`],
    ),
  ].map((problem) => `${folder}/task.json: ${problem}.`);
}

async function linkProblems(root: string, task: Task): Promise<readonly string[]> {
  const pages = ['README.md', 'interview.md'].map((name) => join(task.folder, name));
  const problems = await Promise.all(
    pages.map(async (page) => deadLinks(root, page, await readFile(page, 'utf8').catch(() => ''))),
  );
  return problems.flat();
}

/** Checks the structure and links of the pages in `tasks/comparisons`. */
export async function comparisonProblems(root: string): Promise<readonly string[]> {
  const pages = await glob('tasks/comparisons/*.md', { cwd: root, absolute: true });
  const problems = await Promise.all(
    pages.sort().map(async (page) => {
      const text = await readFile(page, 'utf8');
      return [
        ...comparisonFormatProblems(text).map((problem) => `${pathIn(root, page)} ${problem}.`),
        ...deadLinks(root, page, text),
      ];
    }),
  );
  return problems.flat();
}

/** Checks that a comparison page has a title, a table, a verdict, a section on measuring it, and sources. */
export function comparisonFormatProblems(comparison: string): readonly string[] {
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
      .filter((marker) => !blocks.some(({ start, end }) => source(start, end).startsWith(marker)))
      .map((marker) => `has no “${marker}”`),
  ];
}

function deadLinks(root: string, page: string, text: string): readonly string[] {
  const dead = findFileLinks(text).filter((link) => !existsSync(resolve(dirname(page), link)));
  return dead.map((link) => `${pathIn(root, page)} links to ${link}, which does not exist.`);
}

/** Returns the local files that links and images point to, without anchors. Code spans and blocks are ignored. */
export function findFileLinks(markdown: string): readonly string[] {
  return linkTargets(markdown)
    .map((target) => target.replace(/#.*$/, ''))
    .filter((target) => target !== '' && !/^[a-z][a-z+.-]*:/i.test(target));
}

/** Reports mistakes that lack a mutant. One with signals needs a second, so that they fit more than one spelling. */
export function missingMutantProblems(
  mistakes: readonly MistakeFile[],
  mutants: readonly MutantLabel[],
): readonly string[] {
  return mistakes.flatMap(({ id, file, signals }) => {
    const own = mutants.filter(({ mistake }) => mistake === id);
    const remedy = `add one for ${id} to mutants.ts or <name>.mutants.ts`;
    if (own.length === 0) return `${file} has no mutant: ${remedy}, so that the grader can recognize the mistake.`;
    if (!signals || new Set(own.map(({ second }) => second)).size > 1) return [];
    return `${file} has no ${own[0]?.second ? 'first' : 'second'} mutant: ${remedy}, so that its signals are tested. A second mutant has \`second: true\`, and a first one doesn't.`;
  });
}

/** Reports names in `affects` or `fixes` that the task doesn't export, since no failure can be traced to them. */
export function affectsProblems(mistakes: readonly MistakeFile[], exported: readonly string[]): readonly string[] {
  return mistakes.flatMap(({ file, affects, fixes = {} }) => {
    // Loading has checked that `affects`, if there is one, includes the keys of `fixes`.
    const field = affects ? 'affects' : 'fixes';
    const unknown = (affects ?? Object.keys(fixes)).filter((name) => !exported.includes(name));
    return unknown.map((name) => `${file}: \`${field}\` names ${name}, which is not among the exports in task.json.`);
  });
}

/** Reports the mutants in `file` whose mistake is not defined. */
export function unknownMistakeProblems(
  allowed: readonly MistakeFile[],
  file: string,
  mutants: readonly MutantLabel[],
): readonly string[] {
  const unknownIds = mutants
    .map(({ mistake }) => mistake)
    .filter((mistake) => !allowed.some(({ id }) => id === mistake));
  return [...new Set(unknownIds)].map(
    (id) => `${file} refers to ${id}, and no file in a mistakes/ folder has that id.`,
  );
}

/** Reports the steps, functions and tests that a task's checklist names, but that the task doesn't have. */
export function checklistProblems(
  { id, manifest }: Task,
  checklist: readonly LoadedChecklistItem[],
): readonly string[] {
  const { steps = [], exports } = manifest;
  const isTest = (key: string): boolean => manifest.tests.some((test) => hasNameOrTitle(test, key));
  return checklist
    .filter(({ task }) => task === id)
    .flatMap(({ file, title, step = 0, affects = [], tests = [] }) =>
      [
        ...(step > steps.length ? [`step ${step}`] : []),
        ...affects.filter((name) => !exports.includes(name)).map((name) => `exported function ${name}`),
        ...tests.filter((key) => !isTest(key)).map((key) => `test “${key}”`),
      ].map((missing) => `${file}: the task has no ${missing}. Correct the item “${title}”.`),
    );
}
