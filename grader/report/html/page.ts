import { readFile } from 'node:fs/promises';
import { dirname, join, relative, sep } from 'node:path';
import type { HelperDelegate, TemplateDelegate } from 'handlebars';
import type { Discovery, Results } from '../../results/model.ts';
import { emptyWorkbook, readWorkbook, type Workbook } from '../../study/workbook.ts';
import { scheduleLines, type FailureView } from '../views/failure-view.ts';
import { codeSpan, fencedBlock, markdownText } from '../markdown.ts';
import { pageView } from './page-view.ts';
import { policyHash, createDiagramHelper, viewerFor } from './pictures.ts';
import { createProseHelpers } from './prose-html.ts';
import { TEMPLATE_OPTIONS } from './template-options.ts';
import type { PathRow } from '../views/path-view.ts';
import { runView } from '../views/view.ts';
import { version } from '../../../package.json';

export type PageFormat = 'html' | 'markdown';

/** The student that a report is for, and notes to show above the results. Strings have passed through `escapeText`. */
export interface Addressee {
  readonly name: string;
  readonly notes: readonly string[];
}

interface Page {
  readonly template: string;
  /** File names of the template's partials, keyed by partial name. */
  readonly partials: Readonly<Record<string, string>>;
  readonly helpers: Readonly<Record<string, (value: never) => string>>;
  /** The data passed to the template, beside `workbookVersion`. */
  readonly view: object;
}

/**
 * Renders results as a standalone document from the workbook's `templates` folder. Given `discovery`, the page also
 * includes the task list and study material. Links are relative to the output path `file`. `playPages` is keyed by test
 * anchor.
 *
 * The view models determine the content; templates only lay it out. A page fetches nothing, and its Content Security
 * Policy allows only the search and trace viewer scripts. Everything else works without them.
 */
export async function renderHtmlPage(
  result: Results,
  root: string,
  file?: string,
  playPages?: ReadonlyMap<string, string>,
  discovery?: Discovery,
): Promise<string> {
  return renderWorkbook(result, discovery ? await readWorkbook(root, discovery) : emptyWorkbook, root, file, playPages);
}

export function renderMarkdownPage(
  result: Results,
  root: string,
  weakestTopics: string | null = null,
): Promise<string> {
  const page = markdownPage(result, root);
  return renderTemplate({ ...page, view: { ...page.view, weakestTopics } }, root);
}

/** Renders the report for one student of a class. */
export async function renderFeedback(
  format: PageFormat,
  result: Results,
  root: string,
  addressee: Addressee,
): Promise<string> {
  const page = format === 'markdown' ? markdownPage(result, root) : await htmlPage(result, emptyWorkbook, root);
  return renderTemplate({ ...page, view: { ...page.view, addressee, isUngraded: result.tasks.length === 0 } }, root);
}

export async function renderWorkbook(
  result: Results,
  workbook: Workbook,
  root: string,
  file?: string,
  playPages?: ReadonlyMap<string, string>,
): Promise<string> {
  return renderTemplate(await htmlPage(result, workbook, root, file, playPages), root);
}

async function htmlPage(
  result: Results,
  workbook: Workbook,
  root: string,
  file = join(root, '.grade', 'report.html'),
  playPages: ReadonlyMap<string, string> = new Map(),
): Promise<Page> {
  const linkTo = (other: string): string => relative(dirname(file), other).split(sep).map(encodeURIComponent).join('/');
  const links = {
    tasks: linkTo(join(root, 'tasks')),
    playPages: new Map([...playPages].map(([anchor, path]) => [anchor, `${linkTo(path)}#${anchor}`])),
  };
  const script = await readFile(join(root, 'templates', 'report/find.js'), 'utf8');
  return {
    template: 'report/report.html.hbs',
    partials: {
      style: 'report/report.css',
      map: 'report/map.html.hbs',
      stations: 'report/stations.html.hbs',
      outcome: 'report/outcome.html.hbs',
      problem: 'report/problem.html.hbs',
      path: 'report/path.html.hbs',
      picture: 'report/picture.html.hbs',
      counterexample: 'report/counterexample.html.hbs',
      diagnoses: 'report/diagnoses.html.hbs',
      tests: 'report/tests.html.hbs',
      scorecard: 'report/scorecard.html.hbs',
      // The increasingly specific hints for a mistake.
      ladder: 'report/ladder.html.hbs',
    },
    helpers: { ...createProseHelpers(), run: createDiagramHelper(result) },
    view: {
      ...pageView(result, workbook, root, links),
      scripts: [{ text: script, hash: policyHash(script) }],
      viewer: await viewerFor(result, root),
    },
  };
}

function markdownPage(result: Results, root: string): Page {
  return {
    template: 'report/report.md.hbs',
    partials: {},
    // Handlebars escapes for HTML by default; these helpers escape for Markdown.
    helpers: {
      md: markdownText,
      code: codeSpan,
      fence: fencedBlock,
      path: (rows: readonly PathRow[]) =>
        fencedBlock(rows.map(({ gutter, indent, text, note }) => `${gutter} ${indent}${text}${note && `  ← ${note}`}`)),
      timeline: (failure: FailureView) => fencedBlock(scheduleLines(failure)),
    },
    view: runView(result, root),
  };
}

/** Caches compiled templates by source text, because `grade class` renders them for every student. */
const compiled = new Map<string, TemplateDelegate>();

export async function renderTemplate({ template, partials, helpers, view }: Page, root: string): Promise<string> {
  // Loaded lazily to keep startup fast.
  const { default: handlebars } = await import('handlebars');
  const load = async (name: string): Promise<TemplateDelegate> => {
    const text = await readFile(join(root, 'templates', name), 'utf8');
    const render = compiled.get(text) ?? handlebars.compile(text, TEMPLATE_OPTIONS);
    compiled.set(text, render);
    return render;
  };
  const options = { partials: {} as Record<string, TemplateDelegate>, helpers: {} as Record<string, HelperDelegate> };
  for (const [name, path] of Object.entries(partials)) options.partials[name] = await load(path);
  for (const [name, write] of Object.entries(helpers))
    options.helpers[name] = ((value: never) => new handlebars.SafeString(write(value))) as HelperDelegate;
  return (await load(template))({ workbookVersion: version, ...view }, options);
}
