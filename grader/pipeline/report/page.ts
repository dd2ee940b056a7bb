import { readFile } from 'node:fs/promises';
import { dirname, join, relative, sep } from 'node:path';
import type { HelperDelegate } from 'handlebars';
import type { Results } from '../model.ts';
import { emptyWorkbook, readWorkbook, type Workbook } from '../reading/workbook.ts';
import { scheduleLines, type FailureView } from './failure-view.ts';
import { codeSpan, fencedBlock, markdownText } from './markdown.ts';
import { pageView } from './page-view.ts';
import { policyHash, runWriter, viewerFor } from './pictures.ts';
import { proseWriter } from './prose-html.ts';
import { runView } from './view.ts';

export type PageFormat = 'html' | 'markdown';

interface Page {
  readonly template: string;
  /** Files that the template includes, by the names it has for them. */
  readonly partials: Readonly<Record<string, string>>;
  readonly helpers: Readonly<Record<string, (value: never) => string>>;
  /** What the template tells. */
  readonly view: object;
}

/**
 * Results as a document of its own, from the templates in the workbook's folder `templates`. An HTML page that will lie in a `file`
 * has the whole workbook with them. Without a place there is nothing to link to, and whoever gets the page has another workbook.
 *
 * Templates only pick and repeat: what is told is decided in the views. A page fetches nothing, and its content policy lets no scripts run but the
 * search and the trace viewer, without which everything else works.
 */
export async function renderPage(
  format: PageFormat,
  result: Results,
  root: string,
  file?: string,
  players?: ReadonlyMap<string, string>,
): Promise<string> {
  if (format === 'markdown') return fill(markdownPage(result, root), root);
  return renderWorkbook(result, file === undefined ? emptyWorkbook : await readWorkbook(root), root, file, players);
}

export async function renderWorkbook(
  result: Results,
  workbook: Workbook,
  root: string,
  file = join(root, '.grade', 'report.html'),
  players: ReadonlyMap<string, string> = new Map(),
): Promise<string> {
  const linkTo = (other: string): string => relative(dirname(file), other).split(sep).map(encodeURIComponent).join('/');
  const links = {
    tasks: linkTo(join(root, 'tasks')),
    players: new Map([...players].map(([place, player]) => [place, `${linkTo(player)}#${place}`])),
  };
  const script = await readFile(join(root, 'templates', 'report-find.js'), 'utf8');
  const page = {
    template: 'report.html.hbs',
    partials: {
      style: 'report.css',
      map: 'report-map.html.hbs',
      outcome: 'report-outcome.html.hbs',
      ladder: 'report-ladder.html.hbs',
    },
    helpers: { ...(await proseWriter()), run: runWriter(result) },
    view: {
      ...pageView(result, workbook, root, links),
      scripts: [{ text: script, hash: policyHash(script) }],
      viewer: await viewerFor(result, root),
    },
  };
  return fill(page, root);
}

function markdownPage(result: Results, root: string): Page {
  return {
    template: 'report.md.hbs',
    partials: {},
    // Handlebars writes a bare name for HTML; these write text and lists for Markdown.
    helpers: {
      md: markdownText,
      code: codeSpan,
      fence: fencedBlock,
      timeline: (failure: FailureView) => fencedBlock(scheduleLines(failure)),
    },
    view: runView(result, root),
  };
}

export async function fill({ template, partials, helpers, view }: Page, root: string): Promise<string> {
  // Only those who ask for a page wait for it to load.
  const { default: handlebars } = await import('handlebars');
  const engine = handlebars.create();
  const read = (name: string): Promise<string> => readFile(join(root, 'templates', name), 'utf8');
  for (const [name, path] of Object.entries(partials)) engine.registerPartial(name, await read(path));
  for (const [name, write] of Object.entries(helpers)) {
    engine.registerHelper(name, ((value: never) => new handlebars.SafeString(write(value))) as HelperDelegate);
  }
  // Strict: a name that the view doesn't have is a mistake in the template.
  return engine.compile(await read(template), { strict: true, preventIndent: true })(view);
}
