import { isDeepStrictEqual, stripVTControlCharacters } from 'node:util';
import { importanceOf, isBlank, linesOf, type Block } from './blocks.ts';
import type { Paint } from './paint.ts';
import { cut, widthOf } from './wrap.ts';

/** The space for a page. */
export interface WindowSize {
  readonly columns: number;
  readonly rows: number;
}

export const SHOWS_MORE = 'Key m shows more.';

/** A later page repeats the headline only if this many rows remain for its own text. */
const BODY_ROWS_MIN = 8;

/**
 * Lays a report out in pages that fit the window. The first page has the most important blocks and names the sections
 * that it hides or abridges. The other pages show those sections in full, as `unabridged` has them.
 */
export function pagesOf(
  blocks: readonly Block[],
  size: WindowSize,
  paint: Paint,
  { canTurn = true, unabridged = blocks }: { readonly canTurn?: boolean; readonly unabridged?: readonly Block[] } = {},
): readonly (readonly string[])[] {
  const abridged = sectionsOf(unabridged).filter(
    (section) => !isDeepStrictEqual(sectionLines(blocks, section), sectionLines(unabridged, section)),
  );
  const laterSections = (hidden: ReadonlySet<Block>): readonly string[] =>
    sectionsOf([...blocks, ...unabridged]).filter(
      (section) => abridged.includes(section) || blocks.some((block) => block.section === section && hidden.has(block)),
    );
  const firstPage = (hidden: ReadonlySet<Block>): readonly string[] => {
    const shown = blocks.filter((block) => !hidden.has(block));
    const notice = canTurn ? noticeLines(laterSections(hidden), shown, size.columns) : [];
    return [...visibleLines(blocks, hidden), ...notice.map(paint.warn)];
  };
  const fits = (hidden: ReadonlySet<Block>): boolean => rowsOf(firstPage(hidden), size) <= size.rows;
  let hidden = chooseHidden(blocks, fits);
  // The rule alone isn't worth a page, so the next block in importance goes there in its place.
  const sources = blocks.filter(({ kind }) => kind === 'source');
  if (isDeepStrictEqual(laterSections(hidden), sectionsOf(sources)))
    hidden = chooseHidden(
      blocks.filter((block) => !sources.includes(block)),
      fits,
    );
  return [firstPage(hidden), ...laterPages(unabridged, laterSections(hidden), size, paint)];
}

function sectionsOf(blocks: readonly Block[]): readonly string[] {
  return [...new Set(blocks.flatMap(({ section }) => section ?? []))];
}

function sectionLines(blocks: readonly Block[], section: string): readonly string[] {
  return linesOf(blocks.filter((block) => block.section === section));
}

/** Hides blocks, the least important first, until the rest fit. Then restores those for which room is left. */
function chooseHidden(blocks: readonly Block[], fits: (hidden: ReadonlySet<Block>) => boolean): ReadonlySet<Block> {
  // Of equally important blocks, the later paragraphs go first, but the earlier events: the last ones lead to the failure.
  const position = (block: Block): number => (block.gap === undefined ? -1 : 1) * blocks.indexOf(block);
  const candidates = blocks
    .filter(({ kind, lines }) => kind !== 'score' && lines.length > 0)
    .sort((a, b) => importanceOf(a) - importanceOf(b) || (b.rank ?? 0) - (a.rank ?? 0) || position(a) - position(b));
  const hidden = new Set<Block>();
  for (const block of candidates) if (!fits(hidden)) hidden.add(block);
  for (const block of [...hidden].reverse()) {
    if (block.needs && hidden.has(block.needs)) continue;
    hidden.delete(block);
    if (!fits(hidden)) hidden.add(block);
  }
  return hidden;
}

function visibleLines(blocks: readonly Block[], hidden: ReadonlySet<Block>): readonly string[] {
  const lines = blocks.flatMap((block, i) => {
    const isUnder = (other: Block): boolean => other.needs === block && other.lines.length > 0 && !hidden.has(other);
    if (block.isHeading && !blocks.some(isUnder)) return [];
    if (!hidden.has(block)) return block.lines;
    const { gap, needs } = block;
    const previous = blocks[i - 1];
    const continuesGap = previous?.gap !== undefined && hidden.has(previous);
    return gap === undefined || continuesGap || (needs && hidden.has(needs)) ? [] : [gap];
  });
  return lines.filter((line, i) => line !== '' || (i > 0 && lines[i - 1] !== ''));
}

function noticeLines(sections: readonly string[], shown: readonly Block[], columns: number): readonly string[] {
  const names = sections.map((section) => (sectionLines(shown, section).length > 0 ? `more of ${section}` : section));
  if (names.length === 0) return [];
  // If the line is too short for all names, it ends after those that fit.
  const notices = names.map(
    (_, i) => `Key m shows ${names.slice(0, i + 1).join(', ')}${i + 1 < names.length ? ', …' : '.'}`,
  );
  return [notices.findLast((notice) => widthOf(notice) <= columns) ?? SHOWS_MORE];
}

function laterPages(
  blocks: readonly Block[],
  sections: readonly string[],
  size: WindowSize,
  paint: Paint,
): readonly (readonly string[])[] {
  const score = blocks.filter(({ kind }) => kind === 'score');
  const withHeadline = blocks.filter(({ kind }) => kind === 'score' || kind === 'headline');
  const bodyRowsBelow = (top: readonly Block[]): number => size.rows - rowsOf(linesOf(top), size) - 1;
  const top = bodyRowsBelow(withHeadline) >= BODY_ROWS_MIN ? withHeadline : score;
  const body = blocks.filter(
    (block) => isBlank(block) || (!top.includes(block) && sections.includes(block.section ?? '')),
  );
  // A blank line sets the text off from the headline, and another from the last line.
  const margin = top === withHeadline ? [''] : [];
  const rows = bodyRowsBelow(top) - 2 * margin.length;
  return paginateParagraphs(paragraphsOf(body), { ...size, rows }).map((lines, i, pages) => {
    const keys = i + 1 < pages.length ? 'Key m shows more, and Esc goes back.' : 'Key m or Esc goes back.';
    return [...linesOf(top), ...margin, ...lines, ...margin, paint.warn(cut(keys, size.columns))];
  });
}

/** Groups the blocks between blank lines. The rule is joined to the block before it, so that it never stands alone. */
function paragraphsOf(blocks: readonly Block[]): readonly (readonly Block[])[] {
  const paragraphs: Block[][] = [[]];
  for (const block of blocks.filter(({ lines }) => lines.length > 0)) {
    const current = paragraphs.at(-1) ?? [];
    const written = paragraphs.findLast(({ length }) => length > 0) ?? [];
    const previous = written.at(-1);
    if (isBlank(block)) paragraphs.push([]);
    else if (block.kind !== 'source' || !previous) current.push(block);
    else {
      const gap = written === current ? [] : [''];
      written.splice(-1, 1, { ...previous, lines: [...previous.lines, ...gap, ...block.lines] });
      if (written !== current) paragraphs.length = paragraphs.indexOf(written) + 1;
    }
  }
  return paragraphs.filter(({ length }) => length > 0);
}

/** Splits a paragraph only if it is taller than a page, and then into even parts. */
function paginateParagraphs(
  paragraphs: readonly (readonly Block[])[],
  size: WindowSize,
): readonly (readonly string[])[] {
  const pages: string[][] = [];
  for (const part of paragraphs.flatMap((paragraph) => evenParts(paragraph, size))) {
    const page = pages.at(-1);
    if (page && rowsOf([...page, '', ...part], size) <= size.rows) page.push('', ...part);
    else pages.push([...part]);
  }
  return pages;
}

function evenParts(blocks: readonly Block[], size: WindowSize): readonly (readonly string[])[] {
  const { length } = paginate(blocks, size);
  let rows = Math.ceil(rowsOf(linesOf(blocks), size) / length);
  while (rows < size.rows && paginate(blocks, { ...size, rows }).length > length) rows++;
  return paginate(blocks, { ...size, rows: Math.min(rows, size.rows) });
}

/** Splits a block only if it is taller than a page. */
export function paginate(blocks: readonly Block[], size: WindowSize): readonly (readonly string[])[] {
  const pieces = blocks.flatMap(({ lines }) =>
    rowsOf(lines, size) <= size.rows ? [lines] : lines.map((line) => [line]),
  );
  const pages: string[][] = [];
  for (const piece of pieces) {
    const page = pages.at(-1);
    if (page && rowsOf([...page, ...piece], size) <= size.rows) page.push(...piece);
    else pages.push([...piece]);
  }
  return pages;
}

/** Counts the terminal's rows, of which a long line takes several. */
export function rowsOf(lines: readonly string[], { columns }: Pick<WindowSize, 'columns'>): number {
  return lines.reduce(
    (rows, line) => rows + Math.max(1, Math.ceil(widthOf(stripVTControlCharacters(line)) / columns)),
    0,
  );
}
