import type { CallPath, PathLine } from '../../harness/localize/path/call-path.ts';
import { spansLine } from '../../harness/localize/path/statements.ts';
import { escapeText } from '../../support/escape.ts';
import { formatList } from '../../support/format-list.ts';

/** The lines that ran for one call or event. Also built in the browser. */
export interface PathView {
  /** Such as `What onPromise did in call 3`, or in a chain `In call 3, onPromise`. */
  readonly title: string;
  /** The number of the call or event, if the reader can look it up. */
  readonly number: number | null;
  readonly isDeciding: boolean;
  readonly isShortened: boolean;
  readonly rows: readonly PathRow[];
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
  readonly isMarked: boolean;
  /** Set for the last line of a failure's chain. */
  readonly isStressed: boolean;
  /** A short window keeps the lowest ranks. */
  readonly rank: number;
}

export interface PathContext {
  /** The lines that there is evidence against. */
  readonly markedLines?: readonly number[];
  /** Set for a part of a failure's chain, as opposed to a whole path. */
  readonly isChain?: boolean;
  /** The least width of a line's number, so that the parts of a chain line up. */
  readonly digits?: number;
  /** Whether the example numbers its calls. Events always have numbers. */
  readonly hasNumberedCalls?: boolean;
  /** Replaces digests and long values with the names that the story uses. */
  readonly rename?: (text: string) => string;
}

const DEPTH_SHOWN_MAX = 3;

export function pathView(path: CallPath, context: PathContext = {}): PathView {
  const { markedLines = [], isChain = false, hasNumberedCalls = false, rename = (text) => text } = context;
  const { node, functions, lines, write, prints = [] } = path;
  const timeOf = (number: number | undefined): string =>
    number === undefined ? '' : node !== undefined ? `event #${number}` : hasNumberedCalls ? `call ${number}` : '';
  const time = write ? '' : timeOf(path.number);
  const timeOfLine = ({ during, isAfterWrite }: PathLine): string => {
    if (during !== undefined) return `${isAfterWrite ? 'after ' : ''}${timeOf(during)}`;
    return isAfterWrite ? 'after a write' : write ? `at ${write.at} ms` : time;
  };
  const occasion = occasionOf(path, time);
  const onNode = node === undefined ? '' : ` on ${node}`;
  const place = `${onNode}${occasion && ` ${occasion}`}`;
  const isAnnotated = (one: PathLine): boolean =>
    noteOf(one) !== '' || markedLines.some((line) => spansLine(one, line));
  const digits = Math.max(context.digits ?? 2, ...lines.map(({ line }) => String(line).length));
  const depths = [...new Set(lines.map(({ depth }) => depth))].sort((a, b) => a - b);
  const rows = lines.map((one, i): PathRow => {
    const { line, lastLine, during, isAfterWrite, begunIn, repeat, rank = 0 } = one;
    const markedLine = markedLines.find((marked) => spansLine(one, marked));
    const isMarked = markedLine !== undefined;
    // A line without values leaves it to the next one to say when they ran.
    const previous = lines.slice(0, i).findLast(isAnnotated);
    const repeatsAlike = previous?.depth === one.depth && previous.repeat?.join() === repeat?.join();
    const when = [
      begunIn === undefined || begunIn === previous?.begunIn || begunIn === previous?.during
        ? ''
        : `continued from ${timeOf(begunIn) || 'an earlier call'}`,
      during === previous?.during && isAfterWrite === previous?.isAfterWrite ? '' : timeOfLine(one),
      repeat && !repeatsAlike ? `${ordinal(repeat[0])} of ${repeat[1]} times` : '',
      isMarked && markedLine !== line ? `the suspect part is on line ${markedLine}` : '',
    ].filter(Boolean);
    return {
      line,
      lastLine,
      gutter: `${isMarked ? '>' : ' '} ${String(line).padStart(digits)} |`,
      indent: '  '.repeat(Math.min(depths.indexOf(one.depth), DEPTH_SHOWN_MAX)),
      text: escapeText(one.text.replaceAll('\t', ' ')),
      note: escapeText(
        `${when.length > 0 && isAnnotated(one) ? `(${when.join(', ')}) ` : ''}${rename(noteOf(one))}`.trimEnd(),
      ),
      isMarked,
      isStressed: isChain && path.isDeciding === true && i === lines.length - 1,
      rank,
    };
  });
  const subject = functions.length > 2 || functions.length === 0 ? 'your code' : formatList(functions);
  const opening = occasion === '' ? 'In' : `${occasion.charAt(0).toUpperCase()}${occasion.slice(1)},`;
  const begun = timeOf(path.continues?.number);
  const chainTitle = `${opening} ${subject}${onNode}${path.continues ? ` continues${begun && ` from ${begun}`}` : ''}`;
  const wholeTitle =
    functions.length + lines.length === 0 ? `None of your code ran${place}` : `What ${subject} did${place}`;
  return {
    title: escapeText(isChain ? chainTitle : wholeTitle),
    number: time === '' ? null : (path.number ?? null),
    isDeciding: path.isDeciding === true,
    isShortened: path.isShortened === true,
    rows,
    prints: prints.map(escapeText),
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
