import { readdirSync, readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { linkFrom, parseLink } from '../../../../base/system/links.ts';
import { tryStat } from '../../../../base/system/path-lookup.ts';
import { PAGES_FOLDER, stepAnchor } from '../../../../grading/workbook/lesson-links.ts';
import { renderTemplate } from '../../../../learning/report/html/page.ts';
import { TEXT } from '../../../../learning/report/views/shared-texts.ts';
import { stepNumberOf } from '../../../../learning/study/folds.ts';
import { markWalkthroughs } from '../markdown/mark-walkthroughs.ts';
import { articleView, renderMarkdown, type RenderedMarkdown } from '../markdown/render-markdown.ts';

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

export interface LinkedPages {
  /** By the path of their HTML file. */
  readonly pages: ReadonlyMap<string, RenderedMarkdown>;
  /** The HTML file for each Markdown file, and for each linked folder of such files. */
  readonly pageFiles: ReadonlyMap<string, string>;
  /** Every path that was read or linked to, whether it exists or not. */
  readonly inputs: readonly string[];
}

interface PageSource {
  /** The Markdown file. It doesn't exist for a folder's list. */
  readonly file: string;
  readonly markdown: string;
}

const MARKDOWN_FILE = /\.md$/i;
const FOLDER_PAGES = ['README.md', 'index.md'];

/** Renders those of the `starts` that exist, and every page that links lead to. Other files are linked in place. */
export function readPages(root: string, starts: readonly string[]): LinkedPages {
  const sources = new Map<string, PageSource>();
  const pageFiles = new Map<string, string>();
  const inputs = new Set<string>();
  /** Returns the file that a link to `path` opens, or null if there is none. */
  const visit = (path: string): string | null => {
    if (!inputs.has(path)) {
      inputs.add(path);
      const source = readPageSource(root, path);
      if (source) {
        const pageFile = `${PAGES_FOLDER}/${source.file.replace(MARKDOWN_FILE, '.html')}`;
        sources.set(pageFile, source);
        pageFiles.set(path, pageFile);
        visit(source.file);
      }
    }
    return pageFiles.get(path) ?? (tryStat(join(root, path)) ? path : null);
  };
  starts.forEach(visit);
  const pages = new Map<string, RenderedMarkdown>();
  // Rendering adds the linked pages to `sources`.
  for (const [pageFile, { file, markdown }] of sources) {
    const resolveLink = (address: string): string | null => {
      if (address.startsWith('#') || URL.canParse(address)) return address;
      const { path, fragment } = parseLink(address, file);
      const opened = visit(path);
      return opened === null ? null : linkFrom(join(root, pageFile), join(root, opened)) + fragment;
    };
    const page = renderMarkdown(markWalkthroughs(markdown), { resolveLink, puzzleLink: () => null, terminalNote: '' });
    pages.set(pageFile, withStepAnchors({ ...page, title: page.title || file }));
  }
  return { pages, pageFiles, inputs: [...inputs] };
}

function readPageSource(root: string, path: string): PageSource | undefined {
  // The page of a file outside the workbook would lie outside the pages' folder.
  const stats = path.split('/').includes('..') ? undefined : tryStat(join(root, path));
  try {
    if (stats?.isDirectory()) return readFolderSource(root, path);
    if (stats?.isFile() && MARKDOWN_FILE.test(path))
      return { file: path, markdown: readFileSync(join(root, path), 'utf8') };
  } catch {
    // An unreadable file is linked in place, and costs no other page.
  }
  return undefined;
}

/** Returns the folder's own page, or else a list of its pages. */
function readFolderSource(root: string, folder: string): PageSource | undefined {
  const names = readdirSync(join(root, folder)).filter((name) => MARKDOWN_FILE.test(name));
  const own = FOLDER_PAGES.find((name) => names.includes(name));
  if (own !== undefined) return readPageSource(root, posix.join(folder, own));
  if (names.length === 0) return undefined;
  const items = names.sort().map((name) => {
    const [, title = name] =
      /^\uFEFF?# (.*)/.exec(readPageSource(root, posix.join(folder, name))?.markdown ?? '') ?? [];
    return `- [${title}](<${encodeURIComponent(name)}>)\n`;
  });
  const heading = posix.basename(folder).replace(/^./, (first) => first.toUpperCase());
  return { file: posix.join(folder, 'index.md'), markdown: `# ${heading}\n\n${items.join('')}` };
}

/** The report knows a step's number, but not the words of its heading. */
function withStepAnchors(page: RenderedMarkdown): RenderedMarkdown {
  let { html } = page;
  for (const { level, id, text } of page.headings) {
    const step = stepNumberOf(text);
    if (step === undefined || html.includes(` id="${stepAnchor(step)}"`)) continue;
    html = html.replace(`<h${level} id="${id}">`, `$&<span id="${stepAnchor(step)}"></span>`);
  }
  return { ...page, html };
}
