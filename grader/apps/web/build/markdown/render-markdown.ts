import type { MarkdownIt, Token } from 'markdown-it';
import { createHeadingAnchors, memberAnchor } from '../../../../base/markdown/anchors.ts';
import { createParser } from '../../../../base/markdown/markdown.ts';
import { TEXT } from '../../../../learning/report/views/shared-texts.ts';
import { highlightTypeScript } from './highlight.ts';
import { practiceLink, type PracticeContext } from './practice-link.ts';

/** A Markdown file as HTML. */
export interface RenderedMarkdown {
  /** The plain text of the first heading, which `html` leaves out. */
  readonly title: string;
  readonly headings: readonly Heading[];
  readonly html: string;
}

export interface Heading {
  readonly level: number;
  readonly id: string;
  readonly text: string;
}

export interface MarkdownContext extends PracticeContext {
  /** Returns the address of a link's or image's target, or null if it would lead nowhere. */
  readonly resolveLink: (target: string) => string | null;
  /** Returns the name of the asset that has a figure's runs, or undefined if it has none. */
  readonly runAssetOf?: (target: string) => string | undefined;
  /** HTML to insert before the first block that has a terminal command outside a marked line. */
  readonly terminalNote: string;
  /** HTML that replaces the marked line directly under the heading "Steps". */
  readonly editorLine?: string | undefined;
}

const COMMAND = 'npx grade';
/** Starts a paragraph or list item that applies only in a terminal. */
const TERMINAL_MARKER = '**In a terminal:**';
/** Captures the start of an HTML link or image, the quote around its address, and the address. */
const HTML_ADDRESS = /(<(?:a|img)\b[^<>]*?\s(?:href|src)=)(["'])(.*?)\2/g;

const parser = createSiteParser();

/** Renders a file of the workbook. Its HTML, such as `<details>`, is kept. */
export function renderMarkdown(markdown: string, context: MarkdownContext): RenderedMarkdown {
  const tokens = parser.parse(markdown.replace(/^\uFEFF/, ''), {});
  const title = tokens[0]?.tag === 'h1' ? plainText(tokens.splice(0, 3)[1]) : '';
  if (context.editorLine !== undefined) replaceLineUnderSteps(tokens, context.editorLine);
  for (const token of tokens) {
    rewriteLinks(token.children ?? [token], context);
    if (!isMarked(token)) linkCommands(token.children ?? [], context);
  }
  labelCells(tokens);
  const headings = addAnchors(tokens);
  addMemberAnchors(tokens);
  const noteIndex = firstCommandBlock(tokens);
  const render = (part: Token[]): string => parser.renderer.render(part, parser.options, {});
  const html =
    noteIndex < 0
      ? render(tokens)
      : render(tokens.slice(0, noteIndex)) + context.terminalNote + render(tokens.slice(noteIndex));
  return { title, headings, html };
}

function createSiteParser(): MarkdownIt {
  const markdown = createParser().set({ html: true });
  const { rules } = markdown.renderer;
  const renderImage = rules['image'];
  rules['image'] = (tokens, i, ...rest) => {
    const tag = renderImage?.(tokens, i, ...rest) ?? '';
    // A wide figure scrolls in this frame. A link must stay one stop of the keyboard.
    const image = tokens[i]?.level === 0 ? `<span class="figure-frame">${tag}</span>` : tag;
    const { runAsset } = (tokens[i]?.meta ?? {}) as { readonly runAsset?: string };
    if (runAsset === undefined) return image;
    const button = `<button type="button" data-figure-run="${markdown.utils.escapeHtml(runAsset)}" aria-haspopup="dialog">`;
    return `<span class="watchable">${image}${button}${TEXT.watchItRun}</button></span>`;
  };
  rules['fence'] = (tokens, i) => {
    const { info = '', content = '' } = tokens[i] ?? {};
    const code = ['ts', 'js'].includes(info) ? highlightTypeScript(content) : markdown.utils.escapeHtml(content);
    return `<pre translate="no"><code>${code}</code></pre>\n`;
  };
  // A wide table scrolls, so the keyboard must reach it.
  rules['table_open'] = () => '<div class="table" tabindex="0"><table>\n';
  rules['table_close'] = () => '</table></div>\n';
  return markdown;
}

function plainText(inline: Token | undefined): string {
  return (inline?.children ?? []).map(({ content }) => content).join('');
}

function isMarked(token: Token | undefined): boolean {
  return token?.type === 'inline' && token.content.startsWith(TERMINAL_MARKER);
}

function replaceLineUnderSteps(tokens: Token[], html: string): void {
  const heading = tokens.findIndex(
    ({ type, tag }, i) => type === 'heading_open' && tag === 'h2' && plainText(tokens[i + 1]) === 'Steps',
  );
  // A heading and a paragraph have three tokens each.
  const paragraph = heading + 3;
  if (heading >= 0 && isMarked(tokens[paragraph + 1]) && tokens[paragraph]?.type === 'paragraph_open')
    tokens.splice(paragraph, 3, ...parser.parse(html, {}));
}

function rewriteLinks(tokens: readonly Token[], { resolveLink, runAssetOf }: MarkdownContext): void {
  for (const [i, token] of tokens.entries()) {
    if (token.type === 'link_open') {
      const address = resolveLink(String(token.attrGet('href')));
      const close = tokens.slice(i).find(({ type }) => type === 'link_close');
      if (address !== null) token.attrSet('href', address);
      else if (close) token.hidden = close.hidden = true;
    } else if (token.type === 'image') {
      const target = String(token.attrGet('src'));
      const address = resolveLink(target);
      // A link can't contain a button.
      if (token.level === 0) token.meta = { runAsset: runAssetOf?.(target) };
      // The content security policy blocks images from other hosts.
      if (address === null || URL.canParse(address)) token.type = 'text';
      else token.attrSet('src', address);
    } else if (token.type === 'html_block' || token.type === 'html_inline') {
      token.content = token.content.replaceAll(HTML_ADDRESS, (whole, before: string, quote: string, target: string) => {
        const address = resolveLink(parser.utils.unescapeAll(target));
        return address === null
          ? whole
          : `${before}${quote}${parser.utils.escapeHtml(address).replaceAll("'", '%27')}${quote}`;
      });
    }
  }
}

/** Replaces each command that has a page on the site by a phrase with a link. */
function linkCommands(tokens: readonly Token[], context: MarkdownContext): void {
  const { escapeHtml } = parser.utils;
  for (const [i, token] of tokens.entries()) {
    if (token.type !== 'code_inline') continue;
    const link = practiceLink(token.content, context);
    if (link === null) continue;
    const before = tokens
      .slice(0, i)
      .map(({ content }) => content)
      .join('');
    const prefix = /(?:^|[.?!])\s*$/.test(before) ? link.prefix.replace('the', 'The') : link.prefix;
    token.type = 'html_inline';
    token.content = `${prefix}<a href="${escapeHtml(link.address)}">${escapeHtml(link.text)}</a>`;
  }
}

/** Gives each cell its column's name, for narrow screens. An empty corner is not a header. */
function labelCells(tokens: readonly Token[]): void {
  let columns: string[] = [];
  let column = 0;
  for (const [i, token] of tokens.entries()) {
    if (token.type === 'table_open') columns = [];
    else if (token.type === 'tr_open') column = 0;
    else if (token.type === 'td_open') token.attrSet('data-column', columns[column++] ?? '');
    else if (token.type === 'th_open') {
      columns.push(plainText(tokens[i + 1]));
      const close = tokens[i + 2];
      if (close && columns.at(-1) === '') token.tag = close.tag = 'td';
    }
  }
}

/** Gives the headings the ids that GitHub would, so that the workbook's links keep working. */
function addAnchors(tokens: readonly Token[]): readonly Heading[] {
  const anchorOf = createHeadingAnchors();
  return tokens.flatMap((token, i) => {
    if (token.type !== 'heading_open') return [];
    const text = plainText(tokens[i + 1]);
    const id = anchorOf(text);
    token.attrSet('id', id);
    return [{ level: Number(token.tag.slice(1)), id, text }];
  });
}

/** Gives an id such as `context-persist` to each table row that describes a member of `ctx`. */
function addMemberAnchors(tokens: readonly Token[]): void {
  let section = '';
  for (const [i, token] of tokens.entries()) {
    if (token.type === 'heading_open') section = String(token.attrGet('id'));
    const id = token.type === 'tr_open' && memberAnchor(section, plainText(tokens[i + 2]));
    if (id) token.attrSet('id', id);
  }
}

/** Returns the index at which the first top-level block with an unmarked terminal command starts, or -1. */
function firstCommandBlock(tokens: readonly Token[]): number {
  const mention = tokens.findIndex(
    (token) =>
      !isMarked(token) &&
      token.children?.some(({ type, content }) => type === 'code_inline' && content.startsWith(COMMAND)),
  );
  return tokens.findLastIndex(({ level, nesting }, i) => i < mention && level === 0 && nesting === 1);
}

/** The view model of `templates/report/article.html.hbs`. */
export interface ArticleView extends Pick<RenderedMarkdown, 'title' | 'html'> {
  /** Selects a layout. `glossary`, `ctx` and `comparisons` have their own. */
  readonly kind: string;
  /** The table of contents. A short article has none. */
  readonly sections: readonly Heading[];
}

export function articleView({ title, html, headings }: RenderedMarkdown, kind: string): ArticleView {
  const sections = headings.filter(({ level }) => level === 2);
  return { title, html, kind, sections: sections.length > 2 ? sections : [] };
}
