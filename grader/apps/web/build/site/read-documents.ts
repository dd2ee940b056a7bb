import glob from 'fast-glob';
import { readFile } from 'node:fs/promises';
import { basename, join, posix } from 'node:path';
import { discover } from '../../../../grading/workbook/discover.ts';
import { hasFuzzTargets } from '../../../../grading/workbook/fuzz-targets.ts';
import { loadCodeChanges } from '../../../../grading/workbook/load-code-changes.ts';
import type { Puzzle } from '../../../../grading/workbook/puzzle.ts';
import { taskFolder } from '../../../../grading/workbook/task-folders.ts';
import { loadPuzzles } from '../../../../teaching/authoring/puzzles.ts';
import { readEditionContents, type EditionFeatures } from '../../../../teaching/handout/edition-commands.ts';
import { adaptToEdition } from '../../../../teaching/handout/edition-pages.ts';
import { FIGURE_FILES, isUnusedFigureFile, runFileOf } from '../../../../teaching/handout/figure-files.ts';
import { withoutWalkthroughs } from '../../../../teaching/handout/learners-pages.ts';
import { createCitationFilter } from '../../../../teaching/handout/withheld-names.ts';
import { markWalkthroughs } from '../markdown/mark-walkthroughs.ts';
import { renderMarkdown, type RenderedMarkdown } from '../markdown/render-markdown.ts';
import { linkBetween } from './site-paths.ts';
import { renderSiteTemplate, type SiteFiles, type SiteSource } from './site-source.ts';

/** The workbook's prose and figures. */
export interface Documents {
  /** By the path of their page. */
  readonly pages: ReadonlyMap<string, RenderedMarkdown>;
  /** The pages' Markdown, without what the edition withholds. */
  readonly sources: readonly PageSource[];
  readonly figures: SiteFiles;
  /** The figures' runs, by asset name. */
  readonly runs: SiteFiles;
}

interface PageSource {
  readonly file: string;
  readonly path: string;
  readonly markdown: string;
}

export const COMPARISONS = 'comparisons/';

export function taskPage(id: string): string {
  return `${taskFolder(id)}/`;
}

export function contractPage(id: string): string {
  return `${taskPage(id)}contract/`;
}

export async function readDocuments(source: SiteSource): Promise<Documents> {
  const { workbook, tasks, omitsWalkthroughs, editLesson = (_, text) => text } = source;
  const paths = await sitePathsByFile(source);
  const puzzles = await loadPuzzles(
    workbook,
    tasks.map(({ id }) => id),
  );
  const adaptPage = await createEditionAdapter(source, puzzles);
  const withoutCitations = createCitationFilter(source.withheldNames);
  const pages = new Map<string, RenderedMarkdown>();
  const sources: PageSource[] = [];
  const figureFiles = (await glob(FIGURE_FILES, { cwd: workbook })).sort();
  const runFiles = figureFiles.filter((file) => !paths.has(file));
  // The interview's answers may show figures too.
  const pageTexts = await Promise.all(
    tasks.map(({ folder }) => readFile(join(folder, 'interview.md'), 'utf8').catch(() => '')),
  );
  for (const [file, path] of paths) {
    if (!file.endsWith('.md')) continue;
    const task = tasks.find(({ id }) => taskPage(id) === path);
    const fullText = withoutCitations(await readFile(join(workbook, file), 'utf8'));
    const text = adaptPage(omitsWalkthroughs ? withoutWalkthroughs(fullText) : fullText, file);
    pageTexts.push(text);
    const markdown = task ? editLesson(task.id, text) : text;
    sources.push({ file, path, markdown });
    const rendered = renderMarkdown(task ? markWalkthroughs(markdown) : markdown, {
      resolveLink: (target) => resolveLink(target, file, paths),
      runAssetOf: (target) => {
        const runFile = runFileOf(posix.join(posix.dirname(file), target));
        return runFiles.includes(runFile) ? basename(runFile) : undefined;
      },
      puzzleLink: (name) => {
        const puzzle = puzzles.find((one) => one.name === name);
        return puzzle ? `${linkBetween(path, 'play/')}?task=${puzzle.task}&puzzle=${name}` : null;
      },
      pageLink: (page) => linkBetween(path, page),
      terminalNote: await renderSiteTemplate(source, 'terminal-note', { file: task?.manifest.file ?? '' }),
      editorLine: task && (await renderSiteTemplate(source, 'editor-line', { file: task.manifest.file })),
    });
    pages.set(path, rendered);
  }
  const figures: Record<string, Uint8Array> = {};
  const runs: Record<string, Uint8Array> = {};
  for (const file of figureFiles.filter((one) => !isUnusedFigureFile(one, pageTexts))) {
    const contents = await readFile(join(workbook, file));
    if (runFiles.includes(file)) runs[basename(file)] = contents;
    else figures[file] = contents;
  }
  return { pages, sources, figures, runs };
}

/** Maps each workbook file or folder that the site shows to its path on the site. */
export async function sitePathsByFile({ workbook, tasks }: SiteSource): Promise<ReadonlyMap<string, string>> {
  const fixed = new Map([
    ['tasks/README.md', 'introduction/'],
    ['tasks/ctx.md', 'ctx/'],
    ['tasks/glossary.md', 'glossary/'],
    ['tasks/interview-route.md', 'interview-route/'],
    ['tasks/production/README.md', 'production/'],
    ...tasks.flatMap(({ id }): [string, string][] => [
      [`${taskFolder(id)}/README.md`, taskPage(id)],
      [`${taskFolder(id)}/contract.ts`, contractPage(id)],
    ]),
  ]);
  const patterns = [...fixed.keys(), 'tasks/comparisons/*.md', 'tasks/figures/*.svg'];
  const pathOf = (file: string): string =>
    fixed.get(file) ?? (file.endsWith('.md') ? `${COMPARISONS}${basename(file, '.md')}/` : file);
  return new Map([
    ...(await glob(patterns, { cwd: workbook })).sort().map((file): [string, string] => [file, pathOf(file)]),
    ...tasks.map(({ id }): [string, string] => [taskFolder(id), taskPage(id)]),
    ['tasks/comparisons', COMPARISONS],
  ]);
}

export function resolveLink(target: string, file: string, paths: ReadonlyMap<string, string>): string | null {
  if (target.startsWith('#') || URL.canParse(target)) return target;
  const [linked = '', fragment] = target.split('#');
  const path = paths.get(posix.join(posix.dirname(file), linked).replace(/\/$/, ''));
  if (path === undefined) return null;
  return linkBetween(paths.get(file) ?? '', path) + (fragment === undefined ? '' : `#${fragment}`);
}

/** Returns a function that adapts a page, given with its file, to what the site leaves out. */
export async function createEditionAdapter(
  { root, workbook, tasks, hasSolutions, allowsReveal = false, omitsWalkthroughs, omitsFuzzTargets }: SiteSource,
  puzzles: readonly Puzzle[],
): Promise<(markdown: string, file: string) => string> {
  const ids = tasks.map(({ id }) => id);
  const features: EditionFeatures = {
    canFuzz: (taskId) => !omitsFuzzTargets && hasFuzzTargets(workbook, taskId),
    puzzles,
    hasCodeChanges: (await loadCodeChanges(workbook, ids)).length > 0,
    hasSolutions,
    hasCheckpoints: hasSolutions && !omitsWalkthroughs,
    allowsReveal,
  };
  const edition = await readEditionContents(workbook, tasks, features, (await discover(root)).tasks);
  return (markdown, file) => adaptToEdition(markdown, file, edition);
}
