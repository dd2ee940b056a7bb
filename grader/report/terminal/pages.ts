import { stripVTControlCharacters } from 'node:util';
import { importanceOf, linesOf, type Block } from './blocks.ts';
import type { Paint } from './paint.ts';
import { widthOf } from './wrap.ts';

/** The space for a page. */
export interface WindowSize {
  readonly columns: number;
  readonly rows: number;
}

/** A later page repeats the headline only if this many rows remain for its own text. */
const BODY_ROWS_MIN = 8;

/**
 * Lays a report out in pages that fit the window. The first page has the most important blocks and names the sections
 * that it hides. The other pages show those sections in full.
 */
export function pagesOf(
  blocks: readonly Block[],
  size: WindowSize,
  paint: Paint,
  canTurn = true,
): readonly (readonly string[])[] {
  const firstPage = (hidden: ReadonlySet<Block>): readonly string[] => [
    ...visibleLines(blocks, hidden),
    ...(canTurn ? noticeLines(blocks, hidden, size.columns).map(paint.warn) : []),
  ];
  const hidden = chooseHidden(blocks, (tried) => rowsOf(firstPage(tried), size) <= size.rows);
  const sections = hiddenSections(blocks, hidden);
  return [firstPage(hidden), ...laterPages(blocks, sections, size, paint)];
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
    if (block.isHeading && blocks.every((other) => other.needs !== block || hidden.has(other))) return [];
    if (!hidden.has(block)) return block.lines;
    const { gap, needs } = block;
    const previous = blocks[i - 1];
    const continuesGap = previous?.gap !== undefined && hidden.has(previous);
    return gap === undefined || continuesGap || (needs && hidden.has(needs)) ? [] : [gap];
  });
  return lines.filter((line, i) => line !== '' || (i > 0 && lines[i - 1] !== ''));
}

function hiddenSections(blocks: readonly Block[], hidden: ReadonlySet<Block>): readonly string[] {
  return [...new Set(blocks.flatMap((block) => (hidden.has(block) ? (block.section ?? []) : [])))];
}

function noticeLines(blocks: readonly Block[], hidden: ReadonlySet<Block>, columns: number): readonly string[] {
  const names = hiddenSections(blocks, hidden).map((section) =>
    blocks.some((block) => block.section === section && !hidden.has(block)) ? `more of ${section}` : section,
  );
  if (names.length === 0) return [];
  // If the line is too short for all names, it ends after those that fit.
  const notices = names.map(
    (_, i) => `Key m shows ${names.slice(0, i + 1).join(', ')}${i + 1 < names.length ? ', …' : '.'}`,
  );
  return [notices.findLast((notice) => widthOf(notice) <= columns) ?? 'Key m shows more.'];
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
    (block) => !top.includes(block) && block.section !== undefined && sections.includes(block.section),
  );
  return paginate(body, { ...size, rows: bodyRowsBelow(top) }).map((lines, i, pages) => [
    ...linesOf(top),
    ...lines,
    paint.warn(i + 1 < pages.length ? 'Key m shows more.' : 'Key m goes back.'),
  ]);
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
