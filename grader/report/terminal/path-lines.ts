import { basename } from 'node:path';
import type { PathRow, PathView } from '../views/path-view.ts';
import { linesOf, type Block } from './blocks.ts';
import type { ReportOptions } from './paint.ts';
import { wrapCode } from './wrap-code.ts';
import { widthOf, wrapAfter } from './wrap.ts';

type Layout = Pick<ReportOptions, 'width' | 'paint'>;

/** A short window keeps this many lines of code before the example's inputs. */
const KEY_LINES = 2;
const SECTION = 'the code';

/** Formats the lines that ran. A line's values stand beside it if they fit, and otherwise below it. */
export function pathBlocks(path: PathView, file: string | undefined, layout: Layout): readonly Block[] {
  const { rows } = path;
  const [best] = rows.toSorted((a, b) => a.rank - b.rank);
  // Without a marked line, the title names the first one. A learner would take any other line for the faulty one.
  const line = rows.find(({ isMarked }) => isMarked)?.line ?? rows[0]?.line;
  const isKey = (row: PathRow): boolean => row.isMarked || row.rank < KEY_LINES;
  const titleWith = (name: string | undefined): string =>
    `${path.title}${best && name !== undefined ? ` (${name}:${line})` : ''}${best ? ':' : '.'}`;
  const text = widthOf(titleWith(file)) + 2 <= layout.width ? titleWith(file) : titleWith(file && basename(file));
  const title = wrapAfter('  ', text, layout.width);
  const heading: Block = {
    kind: rows.some(isKey) ? 'location' : 'path',
    section: SECTION,
    rank: best?.rank ?? 0,
    lines: title,
    isHeading: best !== undefined,
  };
  return [
    heading,
    ...rows.map((row): Block => ({
      kind: isKey(row) ? 'mark' : 'path',
      section: SECTION,
      rank: row.rank,
      needs: heading,
      lines: rowLines(row, layout),
    })),
  ];
}

/** Formats a whole path with its prints. */
export function pathLines(path: PathView, file: string, layout: Layout): readonly string[] {
  return [
    ...linesOf(pathBlocks(path, path.isDeciding ? file : undefined, layout)),
    ...(path.isShortened ? [layout.paint.dim('    The middle of this long path is left out.')] : []),
    ...path.prints.flatMap((line) => wrapAfter('    prints: ', line, layout.width)),
  ];
}

function rowLines(
  { gutter, indent, text, note, isMarked, isStressed }: PathRow,
  { width, paint }: Layout,
): readonly string[] {
  const below = `  ${'|'.padStart(gutter.length)} ${indent}  `;
  const plain = wrapCode(`  ${gutter} ${indent}`, text, width, `${below}  `);
  const code = isMarked || isStressed ? plain.map(paint.strong) : plain;
  if (note === '') return code;
  const beside = `  ← ${note}`;
  if (widthOf(`${plain.at(-1)}${beside}`) <= width)
    return [...code.slice(0, -1), `${code.at(-1)}${paint.warn(beside)}`];
  return [...code, ...wrapAfter(`${below}└ `, note, width, `${below}  `).map(paint.warn)];
}
