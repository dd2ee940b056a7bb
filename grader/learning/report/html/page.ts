import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { HelperDelegate, TemplateDelegate } from 'handlebars';
import { logLines } from '../../../explain/transcript/event-log.ts';
import type { HintRecord } from '../../progress/hint-level.ts';
import type { ByTask } from '../../progress/task-records.ts';
import type { Results } from '../../../grading/results/model.ts';
import { emptyWorkbook, type Workbook } from '../../study/workbook.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { inlineText } from '../../../base/markdown/markdown.ts';
import { linkFrom } from '../../../base/system/links.ts';
import type { FailureView } from '../views/failure/failure-view.ts';
import { cellText, codeSpan, elementText, fencedBlock, markdownText } from '../markdown.ts';
import { createFileLinker } from './file-links.ts';
import type { PageContext } from './outcome-view.ts';
import { pageView } from './page-view.ts';
import { drawnTask } from './picture-view.ts';
import { policyHash, createDiagramHelper, viewerFor } from './pictures.ts';
import { createProseHelpers } from './prose-html.ts';
import { TEMPLATE_OPTIONS } from './template-options.ts';
import { notesOf } from '../views/failure/origin-view.ts';
import type { PathRow } from '../views/failure/path-view.ts';
import { overviewOf } from '../views/overview.ts';
import { practiceRecord } from '../views/practice-record.ts';
import { runView } from '../views/view.ts';
import { version } from '../../../../package.json';
import { TEXT } from '../views/shared-texts.ts';

export type PageFormat = 'html' | 'markdown';

const SCRIPTS = ['folds.js', 'find.js', 'copy.js', 'strip.js'];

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

export interface PageOptions {
  /** The output path. Links are relative to it. */
  readonly file?: string | undefined;
  /** Paths of the interactive pages for failing runs, keyed by test anchor. */
  readonly playPages?: ReadonlyMap<string, string> | undefined;
  /** The rendered page of each Markdown file, both relative to the workbook. */
  readonly lessonPages?: ReadonlyMap<string, string> | undefined;
  /** Set if the page may be read away from this workbook. It then links to no file. */
  readonly isStandalone?: boolean | undefined;
  /** The hints that the learner has taken in the terminal. */
  readonly hintRecords?: ByTask<HintRecord> | undefined;
  /** The date to show, and on which to count the due cards. A class's feedback has none, so that it is reproducible. */
  readonly date?: Date | undefined;
}

/**
 * Renders results as a standalone document from the workbook's `templates` folder. With `emptyWorkbook`, the document
 * has no progress or study material.
 *
 * The view models determine the content; templates only lay it out. An HTML page fetches nothing, and its Content
 * Security Policy allows only its own scripts. Everything else works without them.
 */
export async function renderReport(
  format: PageFormat,
  result: Results,
  workbook: Workbook,
  root: string,
  options: PageOptions = {},
): Promise<string> {
  const page = await reportPage(format, result, workbook, root, options);
  const date = options.date?.toLocaleDateString('en-GB', { dateStyle: 'long' }) ?? '';
  const record = options.date && practiceRecord(workbook.questions, workbook, options.date);
  return renderTemplate({ ...page, view: { ...page.view, date, record } }, root);
}

/** Renders the report for one student of a class. */
export async function renderFeedback(
  format: PageFormat,
  result: Results,
  root: string,
  addressee: Addressee,
): Promise<string> {
  const page = await reportPage(format, result, emptyWorkbook, root, { isStandalone: true });
  return renderTemplate({ ...page, view: { ...page.view, addressee, isUngraded: result.tasks.length === 0 } }, root);
}

async function reportPage(
  format: PageFormat,
  result: Results,
  workbook: Workbook,
  root: string,
  options: PageOptions,
): Promise<Page> {
  return format === 'markdown' ? markdownPage(result, workbook, root) : htmlPage(result, workbook, root, options);
}

async function htmlPage(
  result: Results,
  workbook: Workbook,
  root: string,
  { file = join(root, '.grade', 'report.html'), playPages, lessonPages, isStandalone, hintRecords = {} }: PageOptions,
): Promise<Page> {
  const hasLinks = !isStandalone && workbook.tasks.length > 0;
  const context: PageContext = {
    hintRecords,
    linkTo: hasLinks ? createFileLinker(root, file, lessonPages ?? new Map()) : () => null,
    playPages: new Map([...(playPages ?? [])].map(([anchor, path]) => [anchor, `${linkFrom(file, path)}#${anchor}`])),
  };
  const scripts = await Promise.all(SCRIPTS.map((name) => readFile(join(root, 'templates', 'report', name), 'utf8')));
  return {
    template: 'report/report.html.hbs',
    partials: {
      style: 'report/report.css',
      focus: 'report/focus.html.hbs',
      ending: 'report/ending.html.hbs',
      strip: 'report/strip.html.hbs',
      run: 'report/run.html.hbs',
      taskRow: 'report/task-row.html.hbs',
      standing: 'report/standing.html.hbs',
      commands: 'report/commands.html.hbs',
      ownMistakes: 'report/own-mistakes.html.hbs',
      practiceRecord: 'report/practice-record.html.hbs',
      study: 'report/study.html.hbs',
      hint: 'report/hint.html.hbs',
      outcome: 'report/outcome.html.hbs',
      problem: 'report/problem.html.hbs',
      path: 'report/path.html.hbs',
      picture: 'report/picture.html.hbs',
      counterexample: 'report/counterexample.html.hbs',
      diagnoses: 'report/diagnoses.html.hbs',
      tests: 'report/tests.html.hbs',
      scorecard: 'report/scorecard.html.hbs',
    },
    helpers: {
      ...createProseHelpers(context.linkTo),
      diagram: createDiagramHelper(result),
    },
    view: {
      ...pageView(result, workbook, root, context),
      scripts: scripts.map((text) => ({ text, hash: policyHash(text) })),
      viewer: await viewerFor(result, root),
    },
  };
}

function markdownPage(result: Results, workbook: Workbook, root: string): Page {
  const run = runView(result, root);
  return {
    template: 'report/report.md.hbs',
    partials: {},
    // Handlebars escapes for HTML by default; these helpers escape for Markdown.
    helpers: {
      md: markdownText,
      cell: cellText,
      element: elementText,
      code: codeSpan,
      words: (markdown: string) => markdownText(escapeText(inlineText(markdown))),
      fence: fencedBlock,
      path: (rows: readonly PathRow[]) =>
        fencedBlock(
          rows.flatMap((row) => [
            ...(row.divider === '' ? [] : [`… ${row.divider}:`]),
            [`${row.gutter} ${row.indent}${row.text}`, ...notesOf(row)].join('  ← '),
          ]),
        ),
      timeline: (failure: FailureView) => fencedBlock(logLines(failure.schedule)),
    },
    view: { ...run, tasks: run.tasks.map(drawnTask), overview: overviewOf(result.tasks, workbook, root) },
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
  const options = {
    data: { text: TEXT },
    partials: {} as Record<string, TemplateDelegate>,
    helpers: {} as Record<string, HelperDelegate>,
  };
  for (const [name, path] of Object.entries(partials)) options.partials[name] = await load(path);
  for (const [name, write] of Object.entries(helpers))
    options.helpers[name] = ((value: never) => new handlebars.SafeString(write(value))) as HelperDelegate;
  return (await load(template))({ workbookVersion: version, ...view }, options);
}
