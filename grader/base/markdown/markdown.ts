import { createRequire } from 'node:module';
import type { default as Markdown, MarkdownIt, Token } from 'markdown-it';
import { checkoutUrl } from '../system/checkout-url.ts';
import { escapeText } from '../text/escape.ts';
import { isShortExpression, splitAtFormulas } from '../text/formulas.ts';

/** A block-level element, such as a paragraph, a list item or a table cell. */
export interface Block {
  /** The opening token. */
  readonly token: Token;
  readonly children: Block[];
  /** The inline Markdown of a heading, paragraph or table cell; otherwise empty. */
  text: string;
  /** Range of source lines, zero-based and excluding `end`. Table cells have no range. */
  readonly start: number;
  readonly end: number;
}

export interface MarkdownDocument {
  readonly blocks: readonly Block[];
  /** Returns the trimmed source of a range of lines. */
  readonly source: (start: number, end?: number) => string;
}

/** Creates a parser that treats HTML as text. The first call loads markdown-it, which many commands never need. */
export function createParser(): MarkdownIt {
  const load = createRequire(checkoutUrl());
  const Parser = load('markdown-it') as typeof Markdown;
  return new Parser({ html: false, linkify: false }).use(markFormulas);
}

/** Gives short formulas the class `formula`, so that a page can keep each on one line. */
function markFormulas({ renderer: { rules }, utils: { escapeHtml } }: MarkdownIt): void {
  rules['text'] = (tokens, i) =>
    splitAtFormulas(tokens[i]?.content ?? '')
      .map((part, j) => (j % 2 === 1 ? `<span class="formula">${escapeHtml(part)}</span>` : escapeHtml(part)))
      .join('');
  rules['code_inline'] = (tokens, i) => {
    const code = tokens[i]?.content ?? '';
    return `<code${isShortExpression(code) ? ' class="formula"' : ''}>${escapeHtml(code)}</code>`;
  };
}

let sharedParser: MarkdownIt | undefined;
const parser = (): MarkdownIt => (sharedParser ??= createParser());

let sharedBlockParser: MarkdownIt | undefined;
/** Leaves the text inside the blocks unparsed, which saves most of the time. */
const blockParser = (): MarkdownIt => (sharedBlockParser ??= createParser().disable('inline'));

/** Accepts a byte order mark and any line endings. */
export function markdownLines(markdown: string): string[] {
  return markdown.replace(/^\uFEFF/, '').split(/\r\n?|\n/);
}

/** Parses a page into a tree of blocks. */
export function parseMarkdown(markdown: string): MarkdownDocument {
  const lines = markdownLines(markdown);
  const blocks: Block[] = [];
  const ancestors: Block[] = [];
  for (const token of blockParser().parse(lines.join('\n'), {})) {
    const parent = ancestors.at(-1);
    if (token.nesting === -1) ancestors.pop();
    else if (token.type === 'inline' && parent) parent.text = token.content;
    else {
      const [start, end] = token.map ?? [0, 0];
      const block: Block = { token, children: [], text: '', start, end };
      (parent?.children ?? blocks).push(block);
      if (token.nesting === 1) ancestors.push(block);
    }
  }
  return { blocks, source: (start, end) => lines.slice(start, end).join('\n').trim() };
}

function parseInline(markdown: string): readonly Token[] {
  return parser().parseInline(markdown, {})[0]?.children ?? [];
}

/** Returns the rows of a table, header first. */
export function tableRows(table: Block): readonly Block[] {
  return table.children.flatMap(({ children }) => children);
}

/** Returns the targets of all links and images, with percent-escapes decoded. */
export function linkTargets(markdown: string): readonly string[] {
  return parser()
    .parse(markdown, {})
    .flatMap(({ children }) => children ?? [])
    .flatMap((token) => token.attrGet('href') ?? token.attrGet('src') ?? [])
    .map((target) => parser().utils.lib.mdurl.decode(String(target)));
}

/** Converts inline Markdown to terminal-safe text. Drops emphasis and link targets; code keeps its backticks. */
export function inlineText(markdown: string): string {
  return escapeText(parseInline(markdown).map(plainText).join('').trim());
}

function plainText({ type, markup, content }: Token): string {
  if (type === 'softbreak' || type === 'hardbreak') return ' ';
  return type === 'code_inline' ? markup + content + markup : content;
}
