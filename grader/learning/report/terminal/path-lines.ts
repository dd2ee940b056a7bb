import { basename } from 'node:path';
import { plural } from '../../../base/text/grammar.ts';
import { textOfOrigin } from '../views/failure/origin-view.ts';
import type { PathRow, PathView } from '../views/failure/path-view.ts';
import { TEXT } from '../views/shared-texts.ts';
import { linesOf, type Block } from './layout/blocks.ts';
import type { Layout } from './layout/paint.ts';
import { wrapCode } from './layout/code-lines.ts';
import { widthOf, wrapAfter } from './layout/wrap.ts';

/** A short window keeps this many lines of code before the example's inputs. */
const KEY_LINES = 2;
export const CODE_SECTION = 'the code';

/** Formats the lines that ran. A line's values stand beside it if they fit, and otherwise below it. */
export function pathBlocks(
  path: PathView,
  file: string | undefined,
  layout: Layout,
  hasKeys = false,
): readonly Block[] {
  const { rows, line, foldedCount } = path;
  const [best] = rows.toSorted((a, b) => a.rank - b.rank);
  const isKey = (row: PathRow): boolean => row.isMarked || row.isKept || row.rank < KEY_LINES;
  const titleWith = (name: string | undefined): string =>
    `${path.title}${best && name !== undefined ? ` (${name}:${line})` : ''}${best ? ':' : '.'}`;
  const text = widthOf(titleWith(file)) + 2 <= layout.width ? titleWith(file) : titleWith(file && basename(file));
  const title = wrapAfter('  ', text, layout.width);
  const heading: Block = {
    kind: rows.some(isKey) ? 'location' : 'path',
    section: CODE_SECTION,
    rank: best?.rank ?? 0,
    lines: title,
    isHeading: best !== undefined,
  };
  const folded = `${'…'.padStart(rows[0]?.gutter.length ?? 0)} ${plural(foldedCount, 'more line')} ran; ${hasKeys ? 'key m' : '--details'} shows all.`;
  return [
    heading,
    ...rows.map((row): Block => ({
      kind: isKey(row) ? 'mark' : 'path',
      section: CODE_SECTION,
      rank: row.rank,
      needs: heading,
      lines: rowLines(row, layout),
    })),
    {
      kind: 'context',
      section: CODE_SECTION,
      needs: heading,
      lines: foldedCount > 0 ? [layout.paint.dim(folded)] : [],
    },
  ];
}

/** Formats a whole path with its prints. */
export function pathLines(path: PathView, file: string, layout: Layout): readonly string[] {
  return [
    ...linesOf(pathBlocks(path, path.isDeciding ? file : undefined, layout)),
    ...(path.isShortened ? [layout.paint.dim(`    ${TEXT.middleOmitted}`)] : []),
    ...path.prints.flatMap((line) => wrapAfter('    prints: ', line, layout.width)),
  ];
}

function rowLines(row: PathRow, { width, paint }: Layout): readonly string[] {
  const { gutter, indent, text, note, origins, divider, isMarked, isContext } = row;
  const margin = `  ${'|'.padStart(gutter.length)} `;
  const below = `${margin}${indent}  `;
  const plain = wrapCode(`  ${gutter} ${indent}`, text, width, `${below}  `);
  const code = isMarked ? plain.map(paint.strong) : plain;
  const beside = `  ← ${note}`;
  const isBeside = note !== '' && widthOf(`${plain.at(-1)}${beside}`) <= width;
  const notes = [...(note === '' || isBeside || isContext ? [] : [note]), ...origins.map(textOfOrigin)];
  return [
    ...(divider === '' ? [] : [paint.dim(`${margin}… ${divider}:`)]),
    ...(isBeside ? [...code.slice(0, -1), `${code.at(-1)}${paint.warn(beside)}`] : code),
    ...notes.flatMap((one) => wrapAfter(`${below}└ `, one, width, `${below}  `)).map(paint.warn),
  ];
}
