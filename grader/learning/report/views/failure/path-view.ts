import { escapeText } from '../../../../base/text/escape.ts';
import { capitalize, formatList, plural } from '../../../../base/text/grammar.ts';
import { joinNotes, valueFact, type CallPath, type PathLine } from '../../../../explain/recorder/call-path.ts';
import { spansLine } from '../../../../explain/recorder/statements.ts';
import { FAULT_LEAD } from '../shared-texts.ts';
import { describeOrigin, type OriginView } from './origin-view.ts';

/** The lines that ran for one call or event, or in one pass through a function. Also built in the browser. */
export interface PathView {
  /** Such as `What onPromise did in call 3`, or for a listing `The failure shows in call 3, in onPromise`. */
  readonly title: string;
  /** The number of the call or event, if the reader can look it up. */
  readonly number: number | null;
  /** Identifies a whole path on a page, if values may link to it. */
  readonly anchor: string | null;
  /** The line that the title cites: a marked one, or else the first. */
  readonly line: number | null;
  readonly isDeciding: boolean;
  readonly isShortened: boolean;
  readonly rows: readonly PathRow[];
  /** How many lines that ran are folded away, in this listing and those before it. */
  readonly foldedCount: number;
  readonly prints: readonly string[];
}

export interface PathRow {
  readonly line: number;
  readonly lastLine: number;
  /** The marker and line number. All gutters of a path have the same width. */
  readonly gutter: string;
  /** Shows how deep in helpers or blocks the line is. */
  readonly indent: string;
  readonly text: string;
  /** The line's values and actions, or empty. */
  readonly note: string;
  readonly origins: readonly OriginView[];
  /** In a listing: when the function continued after an `await`, if the line ran then. */
  readonly resumption: string;
  /** The `resumption`, unless the row above has the same. */
  readonly divider: string;
  readonly isMarked: boolean;
  readonly callsHelper: boolean;
  /** Whether the note may be left out where space is short. */
  readonly isContext: boolean;
  /** Whether the line stays, however short the listing becomes. */
  readonly isKept: boolean;
  /** A short window keeps the lowest ranks. */
  readonly rank: number;
}

export interface PathContext {
  /** The line that is proven faulty, if any. */
  readonly markedLine?: number | undefined;
  /** What a listing's title claims: that the call is faulty, that the failure shows in it, or nothing. Absent for a whole path. */
  readonly claim?: 'fault' | 'symptom' | 'none';
  /** The function of the listing above. */
  readonly previous?: string | undefined;
  /** The least width of a line's number, so that listings line up. */
  readonly digits?: number;
  /** Whether the example numbers its calls. Events always have numbers. */
  readonly hasNumberedCalls?: boolean;
  /** All calls of the example. If it doesn't number them, a title counts among these: "the 2nd call of apply". */
  readonly calls?: readonly CallPath[];
  /** Replaces digests and long values with the names that the story uses. */
  readonly rename?: (text: string) => string;
  /** Returns the anchor of a call's or event's whole path, if the page has it. */
  readonly anchorOf?: (number: number | undefined) => string | null;
}

export const INDENT = '  ';
const DEPTH_SHOWN_MAX = 3;
const CLAIM_LEADS = { fault: FAULT_LEAD, symptom: 'The failure shows', none: '' } as const;

type TimeOf = (number: number | undefined) => string;

export function pathView(path: CallPath, context: PathContext = {}): PathView {
  const { markedLine, claim, hasNumberedCalls, rename = (text) => text, anchorOf = () => null } = context;
  const { node, lines, write, prints = [] } = path;
  const timeOf: TimeOf = (number) => describeTime(number, node, hasNumberedCalls);
  const digits = Math.max(context.digits ?? 2, ...lines.map(({ line }) => String(line).length));
  const depths = [...new Set(lines.map(({ depth }) => depth))].sort((a, b) => a - b);
  const rows = lines.map((one, i): PathRow => {
    const { line, lastLine, origins = [], rank = 0 } = one;
    const isMarked = spansLine(one, markedLine);
    const note = noteOf(one);
    // A line without values leaves it to the next one to say when they ran.
    const previous = lines.slice(0, i).findLast((other) => noteOf(other) !== '');
    const remarks = [
      ...(claim ? [describeIteration(one)] : note === '' && !isMarked ? [] : describeWhen(path, one, previous, timeOf)),
      isMarked && markedLine !== line ? `on line ${markedLine}` : '',
    ].filter(Boolean);
    return {
      line,
      lastLine,
      gutter: `${isMarked ? '>' : ' '} ${String(line).padStart(digits)} |`,
      indent: INDENT.repeat(Math.min(depths.indexOf(one.depth), claim ? Infinity : DEPTH_SHOWN_MAX)),
      text: escapeText(one.text.replaceAll('\t', ' ')),
      note: escapeText(
        note === '' || remarks.length === 0
          ? remarks.join(', ') + rename(note)
          : `(${remarks.join(', ')}) ${rename(note)}`,
      ),
      origins: origins.map((origin) => {
        const { lead, write: written } = describeOrigin(origin, timeOf(origin.number));
        const anchor = origin.line === undefined ? null : anchorOf(origin.number);
        return { lead: escapeText(rename(lead)), write: escapeText(written), line: origin.line ?? null, anchor };
      }),
      resumption: claim ? describeResumption(path, one, timeOf) : '',
      divider: '',
      isMarked,
      callsHelper: one.callsHelper === true,
      isContext: one.isContext === true && !one.iteration,
      isKept: one.isKept === true,
      rank,
    };
  });
  return {
    title: escapeText(titleOf(path, context, timeOf)),
    line: rows.some(({ isMarked }) => isMarked) ? (markedLine ?? null) : (path.firstLine ?? rows[0]?.line ?? null),
    foldedCount: 0,
    number: write || timeOf(path.number) === '' ? null : (path.number ?? null),
    anchor: claim || write ? null : anchorOf(path.number),
    isDeciding: path.isDeciding === true,
    isShortened: path.isShortened === true,
    rows: withDividers(rows),
    prints: prints.map(escapeText),
  };
}

/** Names an event on a node, or else a call of an example. Returns '' if the reader can't look the number up. */
export function describeTime(number: number | undefined, node: string | undefined, hasNumberedCalls = false): string {
  if (number === undefined) return '';
  return node !== undefined ? `event #${number}` : hasNumberedCalls ? `call ${number}` : '';
}

export function withDividers(rows: readonly PathRow[]): readonly PathRow[] {
  return rows.map((row, i) => ({ ...row, divider: row.resumption === rows[i - 1]?.resumption ? '' : row.resumption }));
}

/** Says when a line of a whole path ran, as far as that differs from the `previous` one. */
function describeWhen(
  path: CallPath,
  line: PathLine,
  previous: PathLine | undefined,
  timeOf: TimeOf,
): readonly string[] {
  const { during, isAfterWrite, begunIn, repeat } = line;
  const isContinued = begunIn !== undefined && begunIn !== previous?.begunIn && begunIn !== previous?.during;
  const ownMoment = isAfterWrite ? 'after a write' : path.write ? `at ${path.write.at} ms` : timeOf(path.number);
  const moment = during === undefined ? ownMoment : `${isAfterWrite ? 'after ' : ''}${timeOf(during)}`;
  const repeatsAlike = previous?.depth === line.depth && previous.repeat?.join() === repeat?.join();
  return [
    isContinued ? `continued from ${timeOf(begunIn) || 'an earlier call'}` : '',
    during === previous?.during && isAfterWrite === previous?.isAfterWrite ? '' : moment,
    repeat && !repeatsAlike ? `${ordinal(repeat[0])} of ${repeat[1]} times` : '',
  ];
}

function describeIteration({ iteration }: PathLine): string {
  if (!iteration) return '';
  const { nth, of } = iteration;
  if (of === undefined) return `${ordinal(nth)} iteration`;
  return nth > of ? `after ${plural(of, 'iteration')}` : `${ordinal(nth)} of ${of} iterations`;
}

/** In an example, the function continues while a later call is the current one, but is no part of that call. */
function describeResumption({ node }: CallPath, { during, isAfterWrite }: PathLine, timeOf: TimeOf): string {
  const time = timeOf(during);
  if (isAfterWrite) return `it continues when a write ends${time && `, after ${time}`}`;
  if (during === undefined) return '';
  return time === ''
    ? 'it continues later'
    : `it continues ${node === undefined ? 'after' : 'in'} ${time}${node === undefined ? ' has begun' : ''}`;
}

function titleOf(path: CallPath, context: PathContext, timeOf: TimeOf): string {
  const { claim, calls = [], rename = (text) => text } = context;
  const { wrote } = path;
  if (wrote) return `Line ${wrote.line} wrote ${rename(wrote.name)} ${momentOfWrite(path, calls, timeOf)}`;
  return claim ? titleOfListing(path, context, timeOf) : titleOfWholePath(path, timeOf);
}

function momentOfWrite(path: CallPath, calls: readonly CallPath[], timeOf: TimeOf): string {
  const subject = subjectOf(path);
  const pass = path.wrote?.pass;
  if (pass) return pass.nth === undefined ? `earlier, in ${subject}` : `in the ${ordinal(pass.nth)} call of ${subject}`;
  const occasion = occasionOf(path, timeOf);
  if (occasion !== '') return `${occasion}, in ${subject}${onNode(path)}`;
  // The reader knows the example's calls, and not those of a helper.
  const outer = calls.find(({ number }) => number === path.number) ?? path;
  const nth = positionAmong(calls, outer);
  const call =
    nth === undefined ? `an earlier call of ${subjectOf(outer)}` : `the ${ordinal(nth)} call of ${subjectOf(outer)}`;
  return `in ${call}${subjectOf(outer) === subject ? '' : `, in ${subject}`}`;
}

function titleOfWholePath(path: CallPath, timeOf: TimeOf): string {
  const occasion = occasionOf(path, timeOf);
  const place = `${onNode(path)}${occasion && ` ${occasion}`}`;
  return path.functions.length + path.lines.length === 0
    ? `None of your code ran${place}`
    : `What ${subjectOf(path)} did${place}`;
}

function titleOfListing(path: CallPath, { claim, previous, calls = [] }: PathContext, timeOf: TimeOf): string {
  const { calledBy, continues, stops, node, isAside } = path;
  const subject = subjectOf(path);
  if (calledBy !== undefined) return `In ${subject}${calledBy === previous ? '' : `, called by ${calledBy}`}`;
  const begun = timeOf(continues?.number);
  // An example's reader knows a function's call by its number, whatever has begun since.
  const isKnownByStart = begun !== '' && node === undefined;
  const occasion = isKnownByStart ? `in ${begun}` : occasionOf(path, timeOf);
  const isNamedTurn = isKnownByStart || turnOf(path, timeOf) !== '';
  const nth = occasion === '' ? positionAmong(calls, path) : undefined;
  const call = nth === undefined ? subject : `the ${ordinal(nth)} call of ${subject}`;
  const where = `${call}${onNode(path)}${begun !== '' && node !== undefined ? `, begun in ${begun}` : ''}`;
  const isClaimed = claim !== undefined && !(isAside && claim === 'symptom');
  const lead = stops ? 'Your code stops' : CLAIM_LEADS[isClaimed ? claim : 'none'];
  if (lead !== '') return `${lead} ${occasion && `${occasion}, `}in ${where}`;
  if (occasion === '') return `In ${where}`;
  return isNamedTurn ? `${capitalize(occasion)}, ${where}` : `In ${where}, ${occasion}`;
}

/**
 * Returns the call's position, from 1, among the example's calls of the same function. Returns undefined if it is the
 * only such call, or if the example's first calls are not recorded.
 */
function positionAmong(calls: readonly CallPath[], { functions: [name], number }: CallPath): number | undefined {
  if (calls[0]?.number !== 1) return undefined;
  const ofFunction = calls.filter(({ functions, write }) => !write && functions[0] === name);
  const numbers = [...new Set(ofFunction.map((call) => call.number))];
  const index = numbers.indexOf(number);
  return numbers.length > 1 && index >= 0 ? index + 1 : undefined;
}

function subjectOf({ functions }: CallPath): string {
  return functions.length > 2 || functions.length === 0 ? 'your code' : formatList(functions);
}

function onNode({ node }: CallPath): string {
  return node === undefined ? '' : ` on ${node}`;
}

/** Says when a call ran. */
function occasionOf(path: CallPath, timeOf: TimeOf): string {
  const turn = turnOf(path, timeOf);
  if (turn !== '') return `in ${turn}`;
  if (path.isFromAnotherRun) return 'when the grader repeated the test';
  if (path.write) return `when a write ended at ${path.write.at} ms`;
  return path.continues ? 'after a wait' : '';
}

/** Names the call or event in which a path ran. A call of another run has no number that the learner could look up. */
function turnOf({ isFromAnotherRun, isLaterCall, number, write }: CallPath, timeOf: TimeOf): string {
  if (isFromAnotherRun) return isLaterCall ? 'a later call' : '';
  return write ? '' : timeOf(number);
}

function ordinal(n: number): string {
  const isTeen = Math.floor(n / 10) % 10 === 1;
  return `${n}${(!isTeen && ['th', 'st', 'nd', 'rd'][n % 10]) || 'th'}`;
}

/** Leaves out the values that the line's origins state. */
export function noteOf({ notes, remark, origins = [] }: PathLine): string {
  const stated = origins.flatMap(({ name, readAs = name, value }) =>
    [name, readAs].map((one) => valueFact(one, value)),
  );
  const facts = joinNotes(notes.filter((fact) => !stated.includes(fact)));
  return (remark === undefined ? facts : `${facts}${facts === '' ? '' : '. '}Note: ${remark}`).replaceAll('\n', ' ');
}
