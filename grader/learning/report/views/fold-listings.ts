import { INDENT, withDividers, type PathRow, type PathView } from './path-view.ts';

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
