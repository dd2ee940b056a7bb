import { parseMarkdown } from '../../base/markdown/markdown.ts';

export interface Section {
  readonly heading: string;
  /** Markdown, without blank lines around it. */
  readonly body: string;
}

/** Splits a page at its `##` headings. Text before the first one is dropped. */
export function splitSections(markdown: string): readonly Section[] {
  const { blocks, source } = parseMarkdown(markdown);
  const headings = blocks.filter(({ token, text }) => token.markup === '##' && text !== '');
  return headings.map(({ text, end }, i) => ({ heading: text, body: source(end, headings[i + 1]?.start) }));
}

/** Returns the Markdown of the first block below the title. */
export function firstParagraph(markdown: string): string {
  const { blocks, source } = parseMarkdown(markdown);
  const first = blocks.find(({ token }) => token.tag !== 'h1');
  return first ? source(first.start, first.end) : '';
}
