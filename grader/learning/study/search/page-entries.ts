import type { Token } from 'markdown-it';
import { memberAnchor, createHeadingAnchors } from '../../../base/markdown/anchors.ts';
import { createParser } from '../../../base/markdown/markdown.ts';
import { RULES_FOLD, WALKTHROUGH } from '../folds.ts';
import { entryNames, parseGlossary } from '../glossary.ts';
import { everydayQuestionsOf } from './everyday-questions.ts';
import type { BookEntry } from './search-entry.ts';

const GLOSSARY = 'tasks/glossary.md';
/** Paragraphs that every lesson or glossary entry repeats. */
const BOILERPLATE = /^(?:In a terminal|Estimated time|Also|Rules|Tasks):/;
const OVERVIEW_PAGE = /^tasks\/(?:README|glossary|production\/|comparisons\/)/;
const OVERVIEW_HEADING = /^(?:Task \d+:|The problem$|The idea$)/;
const DETAIL_HEADING = /^(?:Step \d|Day \d|(?:Steps|Details|Go further|Sources|Measure it|Use your store)$)/;

/** Returns what the search can find on a page. `markdown` must already lack what the edition withholds. */
export function pageEntries(file: string, markdown: string): readonly BookEntry[] {
  const sections = outlineOf(markdown);
  const terms = file === GLOSSARY ? parseGlossary(markdown) : [];
  return sections
    .flatMap((section): readonly BookEntry[] => {
      const { heading, anchor, line } = section;
      const place = anchor === '' ? '' : (sections[0]?.heading ?? '');
      const kind = anchor === '' && file.startsWith('tasks/comparisons/') ? 'comparison' : 'section';
      const base: BookEntry = { kind, file, anchor, line, title: heading, place };
      const term = terms.find((one) => one.term === heading);
      if (term) return [{ ...proseEntry(section, base), kind: 'term', names: [...entryNames(term), ...term.ruleIds] }];
      if (kind === 'comparison') return [comparisonEntry(section, base), ...foldEntries(section, base)];
      return [proseEntry(section, base), ...foldEntries(section, base), ...memberEntries(section, base)];
    })
    .filter(({ text, answer }) => text || answer);
}

function proseEntry({ heading, anchor, blocks, folds, boldTerms }: OutlineSection, base: BookEntry): BookEntry {
  const prose = blocks.filter(({ cells: [first = ''] }) => !BOILERPLATE.test(first));
  const explanations = folds.filter(({ summary }) => summary !== WALKTHROUGH && !standsAlone(summary));
  return {
    ...base,
    text: joinTexts(prose.filter(({ cells }) => !rowAnchor(anchor, cells)).map(({ cells }) => cells.join(' · '))),
    answer: joinTexts(explanations.flatMap(({ summary, texts }) => [summary, ...texts])),
    introduces: boldTerms,
    askedAs: everydayQuestionsOf(anchor),
    level: levelOf(base.file, heading),
  };
}

/** A table's column headings say what it compares, so they count more than its cells. */
function comparisonEntry(section: OutlineSection, base: BookEntry): BookEntry {
  const columns = section.blocks.find(({ cells }) => cells.length > 1)?.cells ?? [];
  return { ...proseEntry(section, base), askedAs: `What is the difference between ${columns.join(', ')}?` };
}

function levelOf(file: string, heading: string): BookEntry['level'] {
  if (DETAIL_HEADING.test(heading)) return 'detail';
  if (file.startsWith('tasks/electives/')) return undefined;
  return OVERVIEW_PAGE.test(file) || OVERVIEW_HEADING.test(heading) ? 'overview' : undefined;
}

/** A lesson's rules and its questions are results of their own. Other folds lead to their section. */
function standsAlone(summary: string): boolean {
  return summary === RULES_FOLD || summary.endsWith('?');
}

function foldEntries({ folds }: OutlineSection, base: BookEntry): readonly BookEntry[] {
  return folds
    .filter(({ summary }) => standsAlone(summary))
    .map(({ line, summary, texts }) => ({
      ...base,
      line,
      answer: joinTexts(texts),
      ...(summary === RULES_FOLD
        ? { title: `${summary} of ${base.place}`, place: base.title, level: 'overview' }
        : { title: summary, level: 'detail' }),
    }));
}

/** A member such as `ctx.log.append` is also named `log.append` and `append`. */
function memberEntries(section: OutlineSection, base: BookEntry): readonly BookEntry[] {
  return section.blocks.flatMap(({ line, cells }) => {
    const anchor = rowAnchor(section.anchor, cells);
    if (anchor === undefined) return [];
    const [title = '', ...meaning] = cells;
    const path = title.replace(/\(.*/, '').split('.');
    const names = path.map((_, i) => path.slice(i).join('.'));
    return { ...base, anchor, line, title, place: base.title, names, text: joinTexts(meaning), level: 'detail' };
  });
}

function rowAnchor(sectionAnchor: string, [first = '', ...others]: readonly string[]): string | undefined {
  return others.length > 0 ? memberAnchor(sectionAnchor, first) : undefined;
}

function joinTexts(texts: readonly string[]): string {
  return texts.join(' ').replaceAll(/\s+/g, ' ').trim();
}

/** The plain text from one heading to the next. */
export interface OutlineSection {
  readonly heading: string;
  /** Empty for the start of the page. */
  readonly anchor: string;
  readonly line: number;
  /** The paragraphs, list items and table rows outside folds. Only a row has several cells. */
  readonly blocks: { readonly line: number; readonly cells: string[] }[];
  readonly folds: { readonly line: number; readonly summary: string; readonly texts: string[] }[];
  /** The short bold phrases outside folds. */
  readonly boldTerms: string[];
}

const FOLD_TAG = /<details\b[^>]*>(?:\s*<summary\b[^>]*>(.*?)<\/summary>)?|<\/details>/gis;

/** Splits a page at the headings outside folds. A fold includes those inside it, and may lack its closing tag. */
function outlineOf(markdown: string): readonly OutlineSection[] {
  const parser = createParser().set({ html: true });
  const tokens = parser.parse(markdown.replace(/^\uFEFF/, ''), {});
  const title = tokens[0]?.tag === 'h1' ? textOf(tokens.splice(0, 3)[1]) : '';
  const anchorOf = createHeadingAnchors();
  let section: OutlineSection = { heading: title, anchor: '', line: 1, blocks: [], folds: [], boldTerms: [] };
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
      section = { heading: text, anchor, line, blocks: [], folds: [], boldTerms: [] };
      sections.push(section);
    } else if (token.type === 'fence') section.blocks.push({ line, cells: [token.content] });
    else if (token.type === 'paragraph_open' || token.type === 'tr_open') section.blocks.push({ line, cells: [] });
    else if (text !== '') {
      section.blocks.at(-1)?.cells.push(text);
      section.boldTerms.push(...boldTermsOf(token));
    }
  }
  return sections;
}

/** Up to three words. With punctuation, bold text is a label or a statement. */
const TERM = /^[\w-]+(?: [\w-]+){0,2}$/;

function boldTermsOf({ children }: Token): readonly string[] {
  return (children ?? [])
    .filter((_, i, all) => all[i - 1]?.type === 'strong_open' && all[i + 1]?.type === 'strong_close')
    .map(({ content }) => content)
    .filter((content) => TERM.test(content));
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
