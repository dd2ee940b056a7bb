import { UsageError } from '../../../base/usage-error.ts';
import type { GradebookCell } from '../marking/decision.ts';
import {
  CANVAS_ASSIGNMENT,
  exportingSystem,
  findColumns,
  isPointsPossible,
  nameKey,
  PARTICIPANT,
  type RosterTable,
} from './roster-table.ts';
import type { Member, Roster } from '../storage/settings.ts';

/* Reads the assignment's column of a gradebook that Canvas or Moodle exported. */

export interface MarkColumn {
  readonly system: 'canvas' | 'moodle';
  readonly table: RosterTable;
  readonly column: number;
  /** Null unless the export gives one positive number. */
  readonly maximum: number | null;
  readonly decimalMark: '.' | ',';
}

/** Why a gradebook can't be filled in. */
export interface GradebookProblem {
  readonly problem: string;
}

/** Canvas's marks for "excused" and "not assigned". */
const EXEMPT = /^(?:EX|N\/A)$/i;
const NO = /^(?:no|nein|non)$/i;

/**
 * Finds the column for the marks; null if the roster is not a gradebook. Throws a UsageError unless `--column`, if
 * given, matches exactly one column.
 */
export function findMarkColumn({ table, column }: Roster): MarkColumn | GradebookProblem | null {
  const system = exportingSystem(table);
  if (system === 'canvas') return canvasMarkColumn(table, column);
  if (column !== null) throw new UsageError('--column needs a Canvas gradebook export as --people.');
  return system === 'moodle' ? moodleMarkColumn(table) : null;
}

function canvasMarkColumn(table: RosterTable, wanted: string | null): MarkColumn | GradebookProblem {
  const assignments = table.header.flatMap((heading, column) => {
    const { title = '', id } = CANVAS_ASSIGNMENT.exec(heading.trim())?.groups ?? {};
    return id === undefined ? [] : [{ heading, column, keys: [heading, title, id].map(nameKey) }];
  });
  const [only, another] = assignments.filter(({ keys }) => wanted === null || keys.includes(nameKey(wanted)));
  if (only && !another) {
    const maxima = table.rows.filter(isPointsPossible).map((row) => row[only.column] ?? '');
    return { system: 'canvas', table, column: only.column, ...readMaximum(maxima, 'canvas') };
  }
  const problem =
    assignments.length === 0
      ? 'The export has no assignment. Publish it in Canvas, and export again.'
      : `Choose the assignment with --column: ${assignments.map(({ heading }) => `"${heading}"`).join(', ')}.`;
  if (wanted === null) return { problem };
  throw new UsageError(`--column \`${wanted}\` fits ${only ? 'several columns' : 'no column'}. ${problem}`);
}

function moodleMarkColumn(table: RosterTable): MarkColumn | GradebookProblem {
  const { header, rows } = table;
  if (findColumns(header, 'scale').length > 0)
    return { problem: 'The assignment uses a scale. Set its grade type to Point, and download the worksheet again.' };
  const [maximum = -1] = findColumns(header, 'maximumGrade');
  // "Note" is French for Grade, but it may also be a column that somebody added.
  const grades = findColumns(header, 'grade');
  const column = grades.find((i) => i === maximum - 1) ?? grades.find((i) => nameKey(header[i] ?? '') !== 'note');
  if (column === undefined)
    return {
      problem:
        'The worksheet has no Grade column in English, German, French or Spanish. Switch Moodle to one of these, for both the download and the import.',
    };
  // A row of totals that somebody added has another number in this column.
  const participants = rows.filter((row) => row.some((cell) => PARTICIPANT.test(cell.trim())));
  return {
    system: 'moodle',
    table,
    column,
    ...readMaximum(
      participants.map((row) => row[maximum] ?? ''),
      'moodle',
    ),
  };
}

/** Moodle repeats the maximum in every row, so one readable cell is enough unless another contradicts it. */
function readMaximum(
  cells: readonly string[],
  system: MarkColumn['system'],
): Pick<MarkColumn, 'maximum' | 'decimalMark'> {
  const readable = cells.filter((cell) => parseNumber(cell, system) !== null);
  const [maximum, another] = new Set(readable.map((cell) => parseNumber(cell, system)));
  return {
    maximum: maximum && another === undefined ? maximum : null,
    decimalMark: /,\d+$/.test(readable[0]?.trim() ?? '') ? ',' : '.',
  };
}

/**
 * Reads `1,000.00` and `1.000,00` alike, and returns null for text that is no number. `1,000` has two readings, and is
 * null too, except from Moodle: it writes up to five decimals, and never separates thousands.
 */
export function parseNumber(text: string, system?: MarkColumn['system']): number | null {
  const plain = text.trim().replaceAll(/[.,\s](?=\d{3}[.,])/g, '');
  if (system !== 'moodle' && /[.,]\d{3}$/.test(plain)) return null;
  return /^\d+(?:[.,]\d+)?$/.test(plain) ? Number(plain.replace(',', '.')) : null;
}

/** `total` is the number of points that earn the assignment's maximum. */
export function readCell({ table, column, maximum }: MarkColumn, total: number, member: Member): GradebookCell {
  const [editable = -1] = findColumns(table.header, 'editable');
  const cellsIn = (index: number): readonly string[] => member.rows.map((i) => table.rows[i]?.[index]?.trim() ?? '');
  return {
    maximum,
    total,
    previous: cellsIn(column).find((cell) => cell !== '') ?? '',
    isExcusedOrLocked:
      cellsIn(column).some((cell) => EXEMPT.test(cell)) || cellsIn(editable).some((cell) => NO.test(cell)),
  };
}
