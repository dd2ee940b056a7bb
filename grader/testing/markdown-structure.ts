import type { MarkdownIt, Token } from 'markdown-it';
import { createParser } from '../base/markdown/markdown.ts';

/** GitHub finds mentions, references and addresses in the rendered text, outside code. */
const LINKED_BY_GITHUB = /@\w|#\d|:\/\/|www\./g;

/** Returns a parser with GitHub's HTML, tables, strikethrough and automatic links. */
export function gitHubParser(): MarkdownIt {
  const parser = createParser().set({ html: true, linkify: true });
  parser.linkify.set({ fuzzyLink: false });
  return parser;
}

const parser = gitHubParser();

/** Lists a document's markup, without what any text may have: words, inline code and line breaks. */
export function structureOf(document: string): readonly string[] {
  return parser.parse(document, {}).flatMap(markupOf);
}

function markupOf({ type, tag, content, children }: Token): readonly string[] {
  if (type === 'inline') return (children ?? []).flatMap(markupOf);
  if (type === 'code_inline') return [];
  if (type === 'text') return content.match(LINKED_BY_GITHUB) ?? [];
  if (!type.startsWith('html_')) return [`${type} ${tag}`];
  const html = content.replaceAll(/<br>|<code>(?:[^<]|<(?![a-z/!?]))*<\/code>/gi, ' ');
  return [...(html.match(/<[a-z/!?][^>]*>?/gi) ?? []), ...(html.match(LINKED_BY_GITHUB) ?? [])];
}
