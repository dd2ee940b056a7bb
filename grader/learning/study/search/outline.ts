import type { Token } from 'markdown-it';
import { createHeadingAnchors } from '../../../base/markdown/anchors.ts';
import { createParser } from '../../../base/markdown/markdown.ts';

/** The plain text from one heading to the next. */
export interface OutlineSection {
  readonly heading: string;
  /** Empty for the start of the page. */
  readonly anchor: string;
  readonly line: number;
  /** The paragraphs, list items and table rows outside folds. Only a row has several cells. */
  readonly blocks: { readonly line: number; readonly cells: string[] }[];
  readonly folds: { readonly line: number; readonly summary: string; readonly texts: string[] }[];
}

const FOLD_TAG = /<details\b[^>]*>(?:\s*<summary\b[^>]*>(.*?)<\/summary>)?|<\/details>/gis;

/** Splits a page at the headings outside folds. A fold includes those inside it, and may lack its closing tag. */
export function outlineOf(markdown: string): readonly OutlineSection[] {
  const parser = createParser().set({ html: true });
  const tokens = parser.parse(markdown.replace(/^\uFEFF/, ''), {});
  const title = tokens[0]?.tag === 'h1' ? textOf(tokens.splice(0, 3)[1]) : '';
  const anchorOf = createHeadingAnchors();
  let section: OutlineSection = { heading: title, anchor: '', line: 1, blocks: [], folds: [] };
  const sections = [section];
  let foldDepth = 0;
  for (const [i, token] of tokens.entries()) {
    const line = (token.map?.[0] ?? 0) + 1;
    const foldTags = hasHtml(token) ? [...token.content.matchAll(FOLD_TAG)] : [];
    for (const [tag, summary = ''] of foldTags) {
      if (tag.startsWith('</')) foldDepth = Math.max(0, foldDepth - 1);
      else if (foldDepth++ === 0)
        section.folds.push({ line, summary: textOf(parser.parseInline(summary, {})[0]), texts: [] });
    }
    const text = textOf(token);
    const anchor = tokens[i - 1]?.type === 'heading_open' ? anchorOf(text) : undefined;
    if (foldDepth > 0 || foldTags.length > 0) section.folds.at(-1)?.texts.push(text);
    else if (anchor !== undefined) {
      section = { heading: text, anchor, line, blocks: [], folds: [] };
      sections.push(section);
    } else if (token.type === 'fence') section.blocks.push({ line, cells: [token.content] });
    else if (token.type === 'paragraph_open' || token.type === 'tr_open') section.blocks.push({ line, cells: [] });
    else if (text !== '') section.blocks.at(-1)?.cells.push(text);
  }
  return sections;
}

function hasHtml({ type, children }: Token): boolean {
  return type === 'html_block' || (children ?? []).some((child) => child.type === 'html_inline');
}

function textOf(inline: Token | undefined): string {
  return (inline?.children ?? [])
    .filter(({ type }) => type !== 'html_inline' && type !== 'image')
    .map(({ type, content }) => (type === 'softbreak' || type === 'hardbreak' ? ' ' : content))
    .join('');
}
