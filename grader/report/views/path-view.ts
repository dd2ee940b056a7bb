import type { CallPath, PathLine } from '../../harness/localize/path/call-path.ts';
import { spansLine } from '../../harness/localize/path/statements.ts';
import { escapeText } from '../../support/escape.ts';
import { formatList } from '../../support/format-list.ts';

/** The lines that ran for one call or event. Also built in the browser. */
export interface PathView {
  /** Such as `What onPromise did in call 3`, or in an excerpt `In call 3, onPromise`. */
  readonly title: string;
  /** The number of the call or event, if the reader can look it up. */
  readonly number: number | null;
  /** When the call or event ran, such as `event #3`, or empty. */
  readonly moment: string;
  /** The line that the title cites: a marked one, or else the first. */
  readonly line: number | null;
  readonly isDeciding: boolean;
  readonly isShortened: boolean;
  readonly rows: readonly PathRow[];
  /** How many lines that ran are folded away. */
  readonly foldedCount: number;
  readonly prints: readonly string[];
}

export interface PathRow {
  readonly line: number;
  readonly lastLine: number;
  /** The marker and line number. All gutters of a path have the same width. */
  readonly gutter: string;
  /** Shows how deep in helpers the line is. */
  readonly indent: string;
  readonly text: string;
  /** The line's values and actions, or empty. */
  readonly note: string;
  /** When the line ran, and its note without that, for a view that names each moment once. */
  readonly moment: string;
  readonly untimedNote: string;
  readonly isMarked: boolean;
  /** Whether the note may be left out where space is short. */
  readonly isContext: boolean;
  /** A short window keeps the lowest ranks. */
  readonly rank: number;
}

export interface PathContext {
  /** The line that is proven faulty, if any. */
  readonly markedLine?: number | undefined;
  /** A `place` is the part of an excerpt in which the code is proven to go wrong. Defaults to `whole`. */
  readonly role?: 'whole' | 'excerpt' | 'place';
  /** The least width of a line's number, so that the parts of an excerpt line up. */
  readonly digits?: number;
  /** Whether the example numbers its calls. Events always have numbers. */
  readonly hasNumberedCalls?: boolean;
  /** Replaces digests and long values with the names that the story uses. */
  readonly rename?: (text: string) => string;
}

const INDENT = '  ';
const DEPTH_SHOWN_MAX = 3;
/** A path that is folded to so few lines keeps those with values, rather than the call that led to them. */
const FEW_LINES = 2;

export function pathView(path: CallPath, context: PathContext = {}): PathView {
  const { markedLine, role = 'whole', hasNumberedCalls = false, rename = (text) => text } = context;
  const { node, functions, lines, write, prints = [] } = path;
  const timeOf = (number: number | undefined): string =>
    number === undefined ? '' : node !== undefined ? `event #${number}` : hasNumberedCalls ? `call ${number}` : '';
  const time = write ? '' : timeOf(path.number);
  const timeOfLine = ({ during, isAfterWrite }: Partial<PathLine>): string => {
    if (during !== undefined) return `${isAfterWrite ? 'after ' : ''}${timeOf(during)}`;
    return isAfterWrite ? 'after a write' : write ? `at ${write.at} ms` : time;
  };
  const occasion = occasionOf(path, time);
  const onNode = node === undefined ? '' : ` on ${node}`;
  const place = `${onNode}${occasion && ` ${occasion}`}`;
  const isAnnotated = (one: PathLine): boolean => noteOf(one) !== '' || spansLine(one, markedLine);
  const digits = Math.max(context.digits ?? 2, ...lines.map(({ line }) => String(line).length));
  const depths = [...new Set(lines.map(({ depth }) => depth))].sort((a, b) => a - b);
  const rows = lines.map((one, i): PathRow => {
    const { line, lastLine, during, isAfterWrite, begunIn, repeat, rank = 0 } = one;
    const isMarked = spansLine(one, markedLine);
    // A line without values leaves it to the next one to say when they ran.
    // Any line of an excerpt may be folded away, so none relies on another.
    const previous = role === 'whole' ? lines.slice(0, i).findLast(isAnnotated) : undefined;
    const repeatsAlike = previous?.depth === one.depth && previous.repeat?.join() === repeat?.join();
    const noteAt = (moment: string): string => {
      const when = [
        begunIn === undefined || begunIn === previous?.begunIn || begunIn === previous?.during
          ? ''
          : `continued from ${timeOf(begunIn) || 'an earlier call'}`,
        moment,
        repeat && !repeatsAlike ? `${ordinal(repeat[0])} of ${repeat[1]} times` : '',
        isMarked && markedLine !== line ? `on line ${markedLine}` : '',
      ].filter(Boolean);
      return escapeText(
        `${when.length > 0 && isAnnotated(one) ? `(${when.join(', ')}) ` : ''}${rename(noteOf(one))}`.trimEnd(),
      );
    };
    return {
      line,
      lastLine,
      gutter: `${isMarked ? '>' : ' '} ${String(line).padStart(digits)} |`,
      indent: INDENT.repeat(Math.min(depths.indexOf(one.depth), DEPTH_SHOWN_MAX)),
      text: escapeText(one.text.replaceAll('\t', ' ')),
      note: noteAt(during === previous?.during && isAfterWrite === previous?.isAfterWrite ? '' : timeOfLine(one)),
      moment: timeOfLine(one),
      untimedNote: noteAt(''),
      isMarked,
      isContext: one.isContext === true,
      rank,
    };
  });
  const subject = functions.length > 2 || functions.length === 0 ? 'your code' : formatList(functions);
  const opening = occasion === '' ? 'In' : `${occasion.charAt(0).toUpperCase()}${occasion.slice(1)},`;
  const begun = timeOf(path.continues?.number);
  const earlierTitle = `It reads what ${subject} left${occasion ? ` ${occasion}` : ' in an earlier call'}`;
  const excerptTitle = path.isEarlierCall
    ? earlierTitle
    : `${opening} ${subject}${onNode}${path.continues && path.firstLine === undefined ? ` continues${begun && ` from ${begun}`}` : ''}`;
  const placeTitle = `It goes wrong ${occasion && `${occasion}, `}in ${subject}${onNode}`;
  const wholeTitle =
    functions.length + lines.length === 0 ? `None of your code ran${place}` : `What ${subject} did${place}`;
  return {
    title: escapeText({ whole: wholeTitle, excerpt: excerptTitle, place: placeTitle }[role]),
    line: rows.some(({ isMarked }) => isMarked) ? (markedLine ?? null) : (path.firstLine ?? rows[0]?.line ?? null),
    foldedCount: 0,
    moment: timeOfLine({}),
    number: time === '' ? null : (path.number ?? null),
    isDeciding: path.isDeciding === true,
    isShortened: path.isShortened === true,
    rows,
    prints: prints.map(escapeText),
  };
}

/** Keeps the `count` lines that bear most directly on the failure. A single further line is kept too. */
export function foldPath(path: PathView, count: number): PathView {
  const { rows, foldedCount } = path;
  if (rows.length <= count + Number(foldedCount === 0)) return path;
  const weightOf = ({ isMarked, note }: PathRow): number => (isMarked ? 2 : Number(count <= FEW_LINES && note !== ''));
  const kept = rows.toSorted((a, b) => weightOf(b) - weightOf(a) || a.rank - b.rank).slice(0, count);
  const indents = [...new Set(kept.map(({ indent }) => indent))].sort();
  return {
    ...path,
    rows: rows
      .filter((row) => kept.includes(row))
      .map((row) => ({ ...row, indent: INDENT.repeat(indents.indexOf(row.indent)) })),
    foldedCount: foldedCount + rows.length - count,
  };
}

/** Says when a call ran. A call of another run has no number that the learner could look up. */
function occasionOf({ isFromAnotherRun, isLaterCall, continues, node, write }: CallPath, time: string): string {
  if (isFromAnotherRun) return isLaterCall ? 'in a later call' : 'when the grader repeated the test';
  if (write) return `when a write ended at ${write.at} ms`;
  if (time !== '') return `in ${time}`;
  return continues ? 'after a wait' : isLaterCall && node === undefined ? 'in a later call' : '';
}

function ordinal(n: number): string {
  const isTeen = Math.floor(n / 10) % 10 === 1;
  return `${n}${(!isTeen && ['th', 'st', 'nd', 'rd'][n % 10]) || 'th'}`;
}

export function noteOf({ notes, remark }: PathLine): string {
  const facts = notes.join('; ');
  return (remark === undefined ? facts : `${facts}${facts === '' ? '' : '. '}Note: ${remark}`).replaceAll('\n', ' ');
}
