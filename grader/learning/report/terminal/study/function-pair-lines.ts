import { escapeText } from '../../../../base/text/escape.ts';
import type { FunctionComparison, FunctionPair } from '../../../study/compare-functions.ts';
import { PAIR_LABELS } from '../../views/function-pair-labels.ts';
import { wrapCode } from '../layout/code-lines.ts';
import type { Layout } from '../layout/paint.ts';
import { padTo, readingWidth, widthOf, wrapAfter } from '../layout/wrap.ts';

const INDENT = '  ';
const DIVIDER = ' │ ';
/** The minimum width of each column when functions are shown side by side. */
const COLUMN_WIDTH_MIN = 76;
const COMMENT_LINE = /^(\s*(?:\/\/|\/?\*+) )(\S.*)$/;
/** A comment line of at least this length continues on the next line. A shorter one ends its paragraph. */
const FULL_LINE_LENGTH = 100;

/** Formats a solution function by function: below the learner's, or beside it in a wide terminal. */
export function functionPairLines(
  { introduction, definitions, pairs, ownHelpers }: FunctionComparison,
  solutionName: string,
  layout: Layout,
): readonly string[] {
  const { width, paint } = layout;
  const heading = (title: string): readonly string[] => [
    '',
    paint.strong(`── ${escapeText(title)} `.padEnd(readingWidth(width), '─')),
  ];
  return [
    ...(introduction.length === 0 ? [] : ['', ...codeLines(introduction, width)]),
    ...(definitions.length === 0 ? [] : [...heading(PAIR_LABELS.definitions), ...codeLines(definitions, width)]),
    ...pairs.flatMap((pair) => [...heading(pair.name), ...pairLines(pair, solutionName, layout)]),
    ...ownHelpers.flatMap(({ name, line, lines }) => [
      ...heading(name),
      paint.dim(`${PAIR_LABELS.onlyOwn(line)}:`),
      ...codeLines(lines, width),
    ]),
  ];
}

function pairLines({ lines, own }: FunctionPair, solutionName: string, { width, paint }: Layout): readonly string[] {
  if (own === null) return [paint.dim(`Only in ${solutionName}:`), ...codeLines(lines, width)];
  if (own.isSame) return [paint.good(`${PAIR_LABELS.same(own.line)}:`), ...codeLines(lines, width)];
  const [ownLabel, label] = [`${PAIR_LABELS.own(own.line)}:`, `In ${solutionName}:`];
  const column = Math.floor((width - DIVIDER.length) / 2);
  if (column < COLUMN_WIDTH_MIN)
    return [paint.dim(ownLabel), ...codeLines(own.lines, width), '', paint.dim(label), ...codeLines(lines, width)];
  const [left, right] = [codeLines(own.lines, column), codeLines(lines, column)];
  const row = (first = '', second = ''): string => (padTo(first, column) + DIVIDER + second).trimEnd();
  return [
    paint.dim(row(ownLabel, label)),
    ...Array.from({ length: Math.max(left.length, right.length) }, (_, i) => row(left[i], right[i])),
  ];
}

function codeLines(source: readonly string[], width: number): readonly string[] {
  const lines = source.map((line) => escapeText(line.replaceAll('\t', INDENT)));
  const fits = lines.every((line) => widthOf(INDENT + line) <= width);
  return (fits ? lines : withJoinedComments(lines)).flatMap((line) => {
    const [, marker, comment = ''] = COMMENT_LINE.exec(line) ?? [];
    if (marker !== undefined) return wrapAfter(INDENT + marker, comment, width, INDENT + marker.replace(/\/\*+/, ' *'));
    const code = line.trimStart();
    const prefix = INDENT + line.slice(0, line.length - code.length);
    return code === '' ? [''] : wrapCode(prefix, code, width, `${prefix}    `);
  });
}

/** Joins the lines of each paragraph of comments, so that it can be wrapped to another width. */
function withJoinedComments(lines: readonly string[]): readonly string[] {
  const joined: string[] = [];
  for (const [i, line] of lines.entries()) {
    const previous = lines[i - 1] ?? '';
    const [, marker, comment] = COMMENT_LINE.exec(line) ?? [];
    const continues = marker !== undefined && previous.startsWith(marker) && previous.length >= FULL_LINE_LENGTH;
    joined.push(continues ? `${joined.pop()} ${comment}` : line);
  }
  return joined;
}
