import { csvTable } from '../../../learning/report/formats/csv.ts';
import { plural } from '../../../base/text/grammar.ts';
import { tryParseTime } from '../deadlines/dates.ts';
import { toInstant, toIso } from '../deadlines/instants.ts';
import type { ClassResults } from '../marking/class-results.ts';
import { describeRow, type ClassRow } from '../marking/class-rows.ts';
import { uploadedEntry, type GradebookEntry } from '../marking/decision.ts';
import { sortAndTruncate } from '../list-names.ts';
import { parseNumber, readCell, type MarkColumn } from '../roster/gradebook-column.ts';
import { findColumns, isPointsPossible, nameKey } from '../roster/roster-table.ts';

/*
 * Writes the marks in a form that Canvas or Moodle imports. The format follows their importers:
 * lib/gradebook_importer.rb in Canvas, and mod/assign/feedback/offline in Moodle. An import overwrites every cell in the
 * file, and in Canvas an empty cell erases a mark, so the file has no other cells than the importer requires.
 */

export const GRADEBOOK_FILE = 'upload/gradebook.csv';

export interface Gradebook {
  /** Null if there is nothing to import. */
  readonly csv: string | null;
  /** What was filled in, or why nothing was. */
  readonly summary: string;
}

/** Canvas's own columns, in the order in which its importer expects them. "Section" must follow. */
const CANVAS_IDENTITY = [
  'Student',
  'LastName',
  'FirstName',
  'ID',
  'SIS User ID',
  'SIS Login ID',
  'Integration ID',
  'Root Account',
];

/** Moodle's newest importer skips a mark of 0. It accepts this one, and stores it with five decimals, which is 0. */
const MOODLE_ZERO = '0.000001';

/** Returns null if the roster is not a gradebook. */
export function fillGradebook({ gradebook: target, rows }: ClassResults): Gradebook | null {
  if (!target) return null;
  const notWritten = (why: string): Gradebook => ({ csv: null, summary: `${GRADEBOOK_FILE} was not written. ${why}` });
  if ('problem' in target) return notWritten(target.problem);

  const members = rows.filter(({ member }) => member);
  const uploads = members.flatMap((row) => {
    const entry = uploadedEntry(row.decision);
    return entry ? [{ row, entry }] : [];
  });
  const unchanged = members.filter(({ decision }) => !uploadedEntry(decision));
  const kept = unchanged.filter(
    ({ member }) => member && parseNumber(readCell(target, target.total, member).previous, target.system),
  );
  const replaced = uploads.flatMap(({ row, entry }) =>
    replacesMark(entry, target) ? [`${describeRow(row)} (${entry.previous} → ${entry.mark})`] : [],
  );
  const details = [
    ...(replaced.length > 0 ? [`It replaces the marks of ${replaced.sort().join(', ')}.`] : []),
    ...(kept.length > 0 ? [`An earlier mark remains for ${sortAndTruncate(kept.map(describeRow)).join(', ')}.`] : []),
  ];
  if (uploads.length === 0) return notWritten(['There is no mark to import.', ...details].join(' '));
  const facts = [
    `${plural(uploads.length, 'mark')} in "${target.table.header[target.column]}"`,
    ...(target.maximum === target.total ? [] : [`scaled from ${target.total} to ${target.maximum} points`]),
    ...(unchanged.length > 0 ? [`${plural(unchanged.length, 'student')} left unchanged`] : []),
  ];
  return { csv: toCsv(target, uploads), summary: [`${GRADEBOOK_FILE}: ${facts.join(', ')}.`, ...details].join(' ') };
}

function replacesMark({ previous, mark }: GradebookEntry, { system }: MarkColumn): boolean {
  return previous !== '' && parseNumber(previous, system) !== mark;
}

/**
 * The gradebook is comma-separated UTF-8. It has only the marked students, and only the columns that the importer
 * needs, so an import leaves every other cell alone.
 */
function toCsv(
  target: MarkColumn,
  uploads: readonly { readonly row: ClassRow; readonly entry: GradebookEntry }[],
): string {
  const { table, column, system } = target;
  const [timeColumn] = system === 'moodle' ? findColumns(table.header, 'gradedAt') : [];
  const marks = new Map(
    uploads.flatMap(({ row, entry }) => row.member?.rows.map((i) => [i, entry.mark] as const) ?? []),
  );
  const rows = table.rows.flatMap((row, i) => {
    const mark = marks.get(i);
    if (mark === undefined) return isPointsPossible(row) ? [row] : [];
    // The importers match headings and identifiers exactly, without the spaces that an editor may have added.
    const cells = table.header.map((_, j) => row[j]?.trim() ?? '');
    return [
      cells.map((cell, j) => (j === timeColumn ? formatMoodleTime(cell) : cell)).with(column, formatMark(mark, target)),
    ];
  });
  const columns = system === 'canvas' ? canvasColumns(target) : moodleColumns(target);
  const lines = [
    columns.map(({ heading }) => heading.trim()),
    ...rows.map((row) => columns.map(({ index }) => row[index] ?? '')),
  ];
  return csvTable(lines, 'where needed');
}

function formatMark(mark: number, { system, decimalMark }: MarkColumn): string {
  return (system === 'moodle' && mark === 0 ? MOODLE_ZERO : String(mark)).replace('.', decimalMark);
}

/**
 * Moodle exports times in the user's language, but imports them with PHP's `strtotime`, which knows only English and
 * numbers. It skips a graded student whose time it can't read. Other text stays, such as the `-` of an ungraded one.
 */
function formatMoodleTime(cell: string): string {
  const time = tryParseTime(cell);
  if (!time) return cell;
  return (time.zone === null ? time.local : toIso(toInstant(time, time.zone))).replace('T', ' ');
}

interface UploadedColumn {
  readonly heading: string;
  /** The position in the export; -1 for a required column that it lacks. */
  readonly index: number;
}

function canvasColumns({ table: { header }, column }: MarkColumn): readonly UploadedColumn[] {
  const named = (heading: string): UploadedColumn => ({
    heading,
    index: header.map(nameKey).indexOf(nameKey(heading)),
  });
  return [
    ...CANVAS_IDENTITY.map(named).filter(({ index }) => index >= 0),
    named('Section'),
    { heading: header[column] ?? '', index: column },
  ];
}

/**
 * Moodle compares the time of the last grading with its own, to protect newer marks, unless the instructor ticks "Allow
 * updating records that have been modified more recently in Moodle than in the spreadsheet". The name is for the reader.
 */
function moodleColumns({ table: { header }, column }: MarkColumn): readonly UploadedColumn[] {
  return [...findColumns(header, 'systemId', 'name', 'gradedAt'), column]
    .sort((a, b) => a - b)
    .map((index) => ({ heading: header[index] ?? '', index }));
}
