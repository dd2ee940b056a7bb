import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { stepNumberOf } from '../../../../learning/study/folds.ts';
import { stepAnchor } from '../../../../grading/workbook/step-anchors.ts';
import { linkFrom, parseLink } from '../../../../base/system/links.ts';
import { tryStat } from '../../../../base/system/try-stat.ts';
import { PAGES_FOLDER } from '../../../../grading/workbook/pages-folder.ts';
import { markWalkthroughs } from '../markdown/mark-walkthroughs.ts';
import { renderMarkdown, type RenderedMarkdown } from '../markdown/render-markdown.ts';

// All paths are relative to the workbook, with forward slashes.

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
