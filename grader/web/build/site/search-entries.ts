import { createParser } from '../../../support/markdown.ts';
import type { SearchEntry } from '../../site/search/search-entry.ts';
import type { RenderedMarkdown } from './render-markdown.ts';

const HEADING = /^<h\d id="([^"]*)">(.*?)<\/h\d>/s;
const MEMBER_ROW = /<tr id="([^"]*)">(.*?)<\/td>(.*?)<\/tr>/gs;
const OTHER_NAMES = /(?<=<li>(?:Also|Rules): ).*?(?=<\/li>)/gs;
/** Comments, buttons and the instructions that every lesson repeats. */
const BOILERPLATE = /<!--.*?-->|<button.*?<\/button>|<p(?: class="terminal-note"|>Write your code in <a).*?<\/p>/gs;

const { unescapeAll } = createParser().utils;

/** Reads the rendered pages, by path, so that the search finds nothing that an edition withholds. */
export function searchEntries(pages: ReadonlyMap<string, RenderedMarkdown>): readonly SearchEntry[] {
  return [...pages].flatMap(([path, { title, html }]) =>
    withoutDetails(html.replaceAll(BOILERPLATE, ''))
      .split(/(?=<h\d id=")/)
      .flatMap((section) => entriesOfSection(section, path, title))
      .filter(({ text }) => text !== ''),
  );
}

function entriesOfSection(html: string, path: string, pageTitle: string): readonly SearchEntry[] {
  const [, anchor = 'content', heading] = HEADING.exec(html) ?? [];
  const [title, place] = heading === undefined ? [pageTitle, ''] : [textOf(heading), pageTitle];
  const isTerm = path === 'glossary/' && heading !== undefined;
  const otherNames = (html.match(OTHER_NAMES) ?? []).flatMap((list) => textOf(list).split(', '));
  const members = [...html.matchAll(MEMBER_ROW)].map(([, id = '', cell = '', meaning = '']): SearchEntry => {
    const parts = withoutParentheses(textOf(cell)).split('.');
    const names = parts.map((_, i) => parts.slice(i).join('.'));
    return { link: `${path}#${id}`, title: textOf(cell), place: title, names, text: textOf(meaning) };
  });
  const names = isTerm ? [withoutParentheses(title), ...otherNames] : [];
  const body = html.replace(HEADING, '');
  const text = textOf(members.length > 0 ? body.replaceAll(MEMBER_ROW, '').replace(/<thead>.*?<\/thead>/s, '') : body);
  return [{ link: `${path}#${anchor}`, title, place, names, text }, ...members];
}

/** Folds hold the walkthroughs and answers. They may be nested, or lack their closing tag. */
function withoutDetails(html: string): string {
  let depth = 0;
  let kept = '';
  for (const part of html.split(/(?=<\/?details\b)/i)) {
    depth = /^<details/i.test(part) ? depth + 1 : Math.max(depth - 1, 0);
    if (depth === 0) kept += part;
  }
  return kept;
}

function withoutParentheses(name: string): string {
  return name.replace(/ ?\(.*/, '');
}

function textOf(html: string): string {
  return unescapeAll(html.replaceAll(/<[^>]*>/g, ''))
    .replaceAll(/\s+/g, ' ')
    .trim();
}
