import { readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import glob from 'fast-glob';
import { inlineText, parseMarkdown, tableRows } from '../../base/markdown/markdown.ts';

/** A page of `tasks/comparisons`: a table that compares several subjects, with one row per aspect. */
export interface Comparison {
  /** The file's name without `.md`. */
  readonly name: string;
  readonly title: string;
  /** The subjects being compared. */
  readonly columns: readonly string[];
  readonly rows: readonly { readonly aspect: string; readonly cells: readonly string[] }[];
  /** Markdown before and after the table. */
  readonly before: string;
  readonly after: string;
}

/** Reads all comparisons, sorted by name. */
export async function readComparisons(root: string): Promise<readonly Comparison[]> {
  const files = await glob('tasks/comparisons/*.md', { cwd: root });
  return Promise.all(
    files.sort().map(async (file) => parseComparison(basename(file, '.md'), await readFile(join(root, file), 'utf8'))),
  );
}

/** Parses a comparison page. Links and emphasis in table cells are reduced to plain text. */
export function parseComparison(name: string, markdown: string): Comparison {
  const { blocks, source } = parseMarkdown(markdown);
  const title = blocks[0]?.token.tag === 'h1' ? blocks[0] : undefined;
  const table = blocks.find(({ token }) => token.tag === 'table');
  const [head, ...rows] = (table ? tableRows(table) : []).map((row) =>
    row.children.map(({ text }) => inlineText(text)),
  );
  return {
    name,
    title: title ? inlineText(title.text) : name,
    columns: head?.slice(1) ?? [],
    rows: rows.map(([aspect = '', ...cells]) => ({ aspect, cells })),
    before: source(title?.end ?? 0, table?.start),
    after: table ? source(table.end) : '',
  };
}
