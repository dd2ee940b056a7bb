import { basename } from 'node:path';
import { escapeText } from '../../../../base/text/escape.ts';
import { ValueNames } from '../../../../explain/diagram/value-names.ts';
import type { Failure } from '../../../../explain/failure.ts';
import type { Place } from '../../../../explain/findings.ts';
import type { CallPath } from '../../../../explain/recorder/call-path.ts';
import { spansLine } from '../../../../explain/recorder/statements.ts';
import type { TaskResult } from '../../../../grading/results/model.ts';
import { isFaultyPlace } from '../../../../grading/results/place.ts';
import { formatSourceLocation } from './failure-view.ts';
import { pathView, INDENT, withDividers, type PathContext, type PathView, type PathRow } from './path-view.ts';

/** The learner's code in a failure. */
export interface CodeView {
  readonly file: string;
  /** Stands above the listings, or in their place. It is often empty. */
  readonly caption: string;
  /** The listings of a call and its helpers. */
  readonly excerpt: readonly PathView[];
  /** The whole paths of the example's calls or the story's events. */
  readonly paths: readonly PathView[];
  /** The whole paths of other calls or events, to which values link. */
  readonly originPaths: readonly PathView[];
  /** A position that the excerpt lacks. `line` is null in another file. */
  readonly location: { readonly text: string; readonly line: number | null } | null;
}

/** A planned failure also has the lesson's question. */
const LISTED_LINES_MAX = { planned: 10, other: 14 } as const;

/** A planned failure lists its call too, but claims nothing about it. */
export function codeView(
  result: Pick<TaskResult, 'file' | 'cause' | 'isPlannedFailure'> & { readonly task?: string },
  failure: Failure,
  root: string,
  isFolded = true,
): CodeView {
  const { path } = failure;
  const { calls = [], origins = [] } = path ?? {};
  const place = result.isPlannedFailure ? undefined : failure.place;
  const anchorOf: PathContext['anchorOf'] = (number) =>
    number !== undefined &&
    [...calls, ...origins].some((one) => one.number === number && !one.write && one.lines.length > 0)
      ? `${result.task ?? 'task'}-code-${number}`
      : null;
  const context = { ...pathContextOf(failure), markedLine: markedLineOf(place), anchorOf };
  const listings = failure.stoppingLine
    ? [{ functions: [], lines: [failure.stoppingLine] }]
    : result.isPlannedFailure
      ? withoutWrites(path?.excerpt ?? [])
      : (path?.excerpt ?? []);
  const digits = Math.max(2, ...listings.flatMap(({ lines }) => lines.map(({ line }) => String(line).length)));
  const claim = result.isPlannedFailure ? 'none' : claimOf(place);
  const excerpt = listings.map((listing, i) =>
    pathView(listing, {
      ...context,
      digits,
      calls,
      claim: listing.firstLine === undefined || (i > 0 && listing.isAside) ? 'none' : claim,
      previous: listings[i - 1]?.functions[0],
    }),
  );
  const isOnlyFunction = place?.kind === 'function' && claim === 'none' && path?.chain !== undefined;
  return {
    file: escapeText(result.file),
    caption: isOnlyFunction ? escapeText(`The bug is in ${place.function}. One of its calls is shown below.`) : '',
    excerpt: isFolded
      ? foldListings(excerpt, LISTED_LINES_MAX[result.isPlannedFailure ? 'planned' : 'other'])
      : excerpt,
    paths: calls.map((call) => pathView(call, context)),
    originPaths: origins.map((call) => pathView(call, context)),
    location: locationOf(result, place, failure, excerpt, root),
  };
}

/** An earlier write would answer the lesson's question. */
function withoutWrites(listings: readonly CallPath[]): readonly CallPath[] {
  return listings
    .filter(({ wrote, isAside, isDeciding }) => !wrote && (!isAside || isDeciding))
    .map((listing) => ({
      ...listing,
      lines: listing.lines.map(({ isKept: _, origins = [], ...line }) => ({
        ...line,
        origins: origins.filter(({ eras }) => !eras),
      })),
    }));
}

/** A line is marked only if its correction has passed. */
export function markedLineOf(place: Place | undefined): number | undefined {
  return place?.proof === 'slip' ? place.line : undefined;
}

function claimOf(place: Place | undefined): NonNullable<PathContext['claim']> {
  if (!place || !isFaultyPlace(place)) return 'symptom';
  return place.kind === 'function' ? 'none' : 'fault';
}

export function pathContextOf({
  valueNames,
  example = [],
}: Failure): Required<Pick<PathContext, 'rename' | 'hasNumberedCalls'>> {
  return {
    rename: new ValueNames([], valueNames).rename,
    hasNumberedCalls: example.some(({ call }) => call !== undefined),
  };
}

function locationOf(
  { file, cause }: Pick<TaskResult, 'file' | 'cause'>,
  place: Place | undefined,
  { location }: Failure,
  excerpt: readonly PathView[],
  root: string,
): CodeView['location'] {
  // A capstone's error may be in an earlier solution.
  if (location && basename(location.file) !== basename(file))
    return { text: formatSourceLocation(location, root), line: null };
  if (place?.line !== undefined && !excerpt.some(({ rows }) => rows.some((row) => spansLine(row, place.line))))
    return { text: escapeText(`${file}:${place.line}`), line: place.line };
  if (excerpt.length > 0) return null;
  if (location) return { text: formatSourceLocation(location, root), line: location.line };
  const line = cause?.line ?? null;
  const text = `${file}${line === null ? '' : `:${line}`}, in ${place?.function} or its helpers`;
  return place ? { text: escapeText(text), line } : null;
}

/** With so few lines, those with values are kept, rather than the calls and blocks around them. */
const FEW_LINES = 2;

/**
 * Keeps the `count` lines that bear most directly on the failure, and the lines that begin their blocks. A helper without
 * any is left out, but never a line that `isKept`. Folding a single line gains nothing, because a line says so.
 */
export function foldListings(listings: readonly PathView[], count: number): readonly PathView[] {
  const all = listings.flatMap(({ rows }) => rows);
  const isFew = count <= FEW_LINES;
  const weightOf = ({ isMarked, note, origins }: PathRow): number =>
    isMarked ? 2 : Number(isFew && (note !== '' || origins.length > 0));
  const byWeight = (rows: readonly PathRow[]): readonly PathRow[] =>
    rows.toSorted((a, b) => weightOf(b) - weightOf(a) || a.rank - b.rank);
  const nearest = [...byWeight(all).slice(0, count), ...all.filter(({ isKept }) => isKept)];
  const folded = listings.flatMap((listing, i) => {
    const own = listing.rows.filter((row) => nearest.includes(row));
    const firstCall = byWeight(listing.rows.filter(({ callsHelper }) => callsHelper));
    const chosen = own.length === 0 && i === 0 ? [...firstCall, ...byWeight(listing.rows)].slice(0, 1) : own;
    const kept = new Set(chosen.flatMap((row) => [row, ...(isFew ? [] : enclosingRows(listing.rows, row))]));
    const rows = listing.rows.filter((row) => kept.has(row)).map((row) => (count === 1 ? withOneNote(row) : row));
    return rows.length > 0 ? withRows(listing, rows) : [];
  });
  const before = listings.at(-1)?.foldedCount ?? 0;
  const removed = all.length - folded.flatMap(({ rows }) => rows).length;
  if (removed <= Number(before === 0)) return listings;
  return folded.map((listing, i) => ({ ...listing, foldedCount: i === folded.length - 1 ? before + removed : 0 }));
}

function withOneNote(row: PathRow): PathRow {
  return { ...row, origins: row.origins.slice(0, row.note === '' ? 1 : 0) };
}

/** An `else` or `catch` also needs the line that began its statement, and a `case` the labels directly above it. */
function enclosingRows(rows: readonly PathRow[], row: PathRow): readonly PathRow[] {
  const continuesStatement =
    /^(\}|else\b)/.test(row.text) ||
    (/^(case|default)\b/.test(row.text) && rows[rows.indexOf(row) - 1]?.indent === row.indent);
  const outer = rows
    .slice(0, rows.indexOf(row))
    .findLast(({ indent }) => indent.length < row.indent.length + Number(continuesStatement));
  return outer ? [outer, ...enclosingRows(rows, outer)] : [];
}

function withRows(listing: PathView, rows: readonly PathRow[]): PathView {
  const indents = [...new Set(rows.map(({ indent }) => indent))].sort();
  return {
    ...listing,
    rows: withDividers(rows.map((row) => ({ ...row, indent: INDENT.repeat(indents.indexOf(row.indent)) }))),
  };
}
