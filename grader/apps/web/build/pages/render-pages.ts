import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { renderTemplate } from '../../../../learning/report/html/page.ts';
import { linkFrom } from '../../../../base/system/links.ts';
import { PAGES_FOLDER } from '../../../../grading/workbook/pages-folder.ts';
import { TEXT } from '../../../../learning/report/views/shared-texts.ts';
import { articleView } from '../markdown/article-view.ts';
import { readPages, type LinkedPages } from './read-pages.ts';

// All paths are relative to the workbook, with forward slashes.

export interface PagesRequest {
  /** The Markdown files from which links are followed. */
  readonly starts: readonly string[];
  /** The report that the pages lead back to, if any. */
  readonly report: string | null;
}

export interface RenderedPages extends Pick<LinkedPages, 'pageFiles' | 'inputs'> {
  /** The contents of the pages and their style sheet, by path. */
  readonly files: ReadonlyMap<string, string>;
}

const TEMPLATE = 'report/page.html.hbs';
const PARTIALS = { article: 'report/article.html.hbs' };
const STYLES = ['report/report.css', 'report/prose.css', 'report/article.css', 'report/page.css'];
const STYLE_SHEET = `${PAGES_FOLDER}/style.css`;

/** The pages in the bar at the top, by their Markdown file. */
const NAVIGATION = {
  'tasks/README.md': 'Introduction',
  'tasks/glossary.md': 'Glossary',
  'tasks/ctx.md': TEXT.ctxReference,
  'grader/docs/GUIDE.md': 'Guide',
};

/** Renders the workbook's Markdown as pages that open from disk, and need no script. */
export async function renderPages(root: string, { starts, report }: PagesRequest): Promise<RenderedPages> {
  const { pages, pageFiles, inputs } = readPages(root, [...starts, ...Object.keys(NAVIGATION)]);
  const destinations = [
    ...(report === null ? [] : [{ text: 'Your progress', file: report }]),
    ...Object.entries(NAVIGATION).flatMap(([source, text]) => {
      const file = pageFiles.get(source);
      return file === undefined ? [] : { text, file };
    }),
  ];
  const styles = await Promise.all(STYLES.map((name) => readFile(join(root, 'templates', name), 'utf8')));
  const files = new Map([[STYLE_SHEET, styles.join('\n')]]);
  for (const [path, page] of pages) {
    const linkTo = (file: string): string => linkFrom(join(root, path), join(root, file));
    const view = {
      ...articleView(page, kindOf(path)),
      styleSheet: linkTo(STYLE_SHEET),
      navigation: destinations.map(({ text, file }) => ({ text, link: linkTo(file), isCurrent: file === path })),
    };
    files.set(path, await renderTemplate({ template: TEMPLATE, partials: PARTIALS, helpers: {}, view }, root));
  }
  const templates = [TEMPLATE, ...Object.values(PARTIALS), ...STYLES].map((name) => `templates/${name}`);
  return { files, pageFiles, inputs: [...inputs, ...templates] };
}

function kindOf(pageFile: string): string {
  return /\/tasks\/(glossary|ctx|comparisons)(?:\.html$|\/(?!index\.html))/.exec(pageFile)?.[1] ?? 'text';
}
