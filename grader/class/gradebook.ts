import Papa from 'papaparse';
import { plural } from '../support/plural.ts';
import { maxPointsOf } from '../results/total-points.ts';
import { hasTaskSelection } from './describe-settings.ts';
import { UsageError } from '../support/usage-error.ts';
import type { ClassResults } from './class-results.ts';
import { classRows } from './class-rows.ts';
import { sortAndTruncate } from './find-files.ts';
import { markOf, roundPoints } from './marks.ts';
import { exportingSystem, findColumns, isPointsPossible, nameKey, type RosterTable } from './roster-table.ts';
import type { Roster } from './settings.ts';

/*
 * Fills marks into a gradebook exported from Canvas or Moodle, so that it can be imported again. The format follows
 * their importers: lib/gradebook_importer.rb in Canvas, and mod/assign/feedback/offline in Moodle. Both take
 * comma-separated UTF-8 with their own headings and ids. In Canvas an empty cell erases a mark, so a cell for which
 * there is no mark keeps its value.
 */

export const GRADEBOOK_FILE = 'upload/gradebook.csv';

export interface Gradebook {
  /** Null if the gradebook can't be filled in. */
  readonly csv: string | null;
  /** What was filled in, or why nothing was. */
  readonly summary: string;
}

type MarkColumn = { readonly column: number; readonly maximum: string } | { readonly problem: string };

/** Canvas heads an assignment's column with its title and id: `Week 3 (77)`. */
const ASSIGNMENT = /^(?<title>.*) \((?<id>\d+)\)$/;
/** Canvas's marks for "excused" and "not assigned". */
const EXEMPT = /^(?:EX|N\/A)$/i;
const NO = /^(?:no|nein|non)$/i;

/**
 * Finds the column for the marks; null if the roster is not a gradebook. Throws a UsageError unless `--column`, if
 * given, matches exactly one column.
 */
export function findMarkColumn({ table, column }: Roster): MarkColumn | null {
  const system = exportingSystem(table);
  if (system === 'canvas') return canvasMarkColumn(table, column);
  if (column !== null) throw new UsageError('--column needs a Canvas gradebook export as --people.');
  return system === 'moodle' ? moodleMarkColumn(table) : null;
}

function canvasMarkColumn({ header, rows }: RosterTable, wanted: string | null): MarkColumn {
  const assignments = header.flatMap((heading, column) => {
    const { title = '', id } = ASSIGNMENT.exec(heading.trim())?.groups ?? {};
    return id === undefined ? [] : [{ heading, column, keys: [heading, title, id].map(nameKey) }];
  });
  const [only, another] = assignments.filter(({ keys }) => wanted === null || keys.includes(nameKey(wanted)));
  if (only && !another) return { column: only.column, maximum: rows.find(isPointsPossible)?.[only.column] ?? '' };
  const problem =
    assignments.length === 0
      ? 'The export has no assignment. Publish it in Canvas, and export again.'
      : `Choose the assignment with --column: ${assignments.map(({ heading }) => `"${heading}"`).join(', ')}.`;
  if (wanted === null) return { problem };
  throw new UsageError(`--column \`${wanted}\` fits ${only ? 'several columns' : 'no column'}. ${problem}`);
}

function moodleMarkColumn({ header, rows }: RosterTable): MarkColumn {
  if (findColumns(header, 'scale').length > 0)
    return { problem: 'The assignment uses a scale. Set its grade type to Point, and download the worksheet again.' };
  const [maximum = -1] = findColumns(header, 'maximumGrade');
  // "Note" is French for Grade, but it may also be a column that somebody added.
  const grades = findColumns(header, 'grade');
  const column = grades.find((i) => i === maximum - 1) ?? grades.find((i) => nameKey(header[i] ?? '') !== 'note');
  if (column === undefined) return { problem: 'The worksheet has no Grade column. Download it again.' };
  return { column, maximum: rows.find((row) => row[maximum])?.[maximum] ?? '' };
}

/** Returns the roster with the marks filled in, scaled to the assignment's maximum; null if it is not a gradebook. */
export function fillGradebook(results: ClassResults): Gradebook | null {
  const { roster, shard, members = [] } = results.settings;
  const target = roster && !shard ? findMarkColumn(roster) : null;
  if (!roster || !target) return null;
  const notWritten = (why: string): Gradebook => ({ csv: null, summary: `${GRADEBOOK_FILE} was not written. ${why}` });
  if ('problem' in target) return notWritten(target.problem);
  const maximum = parseNumber(target.maximum);
  const total = assignedPoints(results, maximum);
  if (total === null)
    return notWritten(
      `Name the assignment’s tasks with --tasks, so that the marks can be scaled to its ${maximum} points.`,
    );

  const { header } = roster.table;
  const rows = roster.table.rows.map((row) => header.map((_, i) => row[i] ?? ''));
  const decimalMark = /,\d{1,2}$/.test(target.maximum) ? ',' : '.';
  const [editable = -1] = findColumns(header, 'editable');
  const keptMarks: string[] = [];
  let [filled, replaced] = [0, 0];
  for (const { label, status, member, submission } of classRows(results)) {
    if (!member) continue;
    const memberRows = member.rows.map((i) => rows[i] ?? []);
    const before = memberRows.map((row) => row[target.column]?.trim() ?? '');
    if (before.some((cell) => EXEMPT.test(cell))) continue;
    if (status !== 'graded' || !submission || memberRows.some((row) => NO.test(row[editable] ?? ''))) {
      if (before.some((cell) => parseNumber(cell) > 0)) keptMarks.push(member.name || label);
      continue;
    }
    const mark = roundPoints((markOf(submission).points * (maximum || total)) / total);
    for (const row of memberRows) row[target.column] = String(mark).replace('.', decimalMark);
    filled += 1;
    if (before.some((cell) => cell !== '' && parseNumber(cell) !== mark)) replaced += 1;
  }
  const facts = [
    `${plural(filled, 'mark')} in "${header[target.column]}"`,
    ...(maximum && maximum !== total ? [`scaled from ${total} to ${maximum} points`] : []),
    ...(replaced > 0 ? [`${plural(replaced, 'different mark')} replaced`] : []),
    ...(filled < members.length ? [`${plural(members.length - filled, 'student')} left unchanged`] : []),
  ];
  const kept = keptMarks.length > 0 ? ` An earlier mark remains for ${sortAndTruncate(keptMarks).join(', ')}.` : '';
  return { csv: toCsv({ ...roster.table, rows }), summary: `${GRADEBOOK_FILE}: ${facts.join(', ')}.${kept}` };
}

/** The points that stand for a full mark; null if it is unknown which tasks were assigned. */
function assignedPoints(
  { settings, tasks: attemptedTasks, workbookTasks: all }: ClassResults,
  maximum: number,
): number | null {
  const chosen = maxPointsOf(all.filter(({ id }) => settings.tasks.includes(id)));
  if (hasTaskSelection(settings, all) || attemptedTasks.length === settings.tasks.length || !maximum) return chosen;
  return [chosen, maxPointsOf(attemptedTasks)].includes(maximum) ? maximum : null;
}

/** Reads `1,000.00` and `1.000,00` alike; 0 for anything that is not a number. */
function parseNumber(text: string): number {
  return Number(text.replaceAll(/[.,\s](?=\d{3}[.,])/g, '').replace(',', '.')) || 0;
}

function toCsv(table: RosterTable): string {
  const { header, rows } = table;
  // Canvas would offer to create an assignment for each column that was added for the grader.
  const added = exportingSystem(table) === 'canvas' ? findColumns(header, 'extension', 'group', 'submitted') : [];
  const kept = [header, ...rows].filter((row) => row.some((cell) => cell.trim() !== ''));
  // Students choose their names, and a spreadsheet would run one that is a formula. A lone "-" is Moodle's empty date.
  const escapeFormulae = /^\s*(?:=|[+@-][^\s]*[(|])/;
  return `${Papa.unparse(
    kept.map((row) => row.filter((_, i) => !added.includes(i))),
    { escapeFormulae },
  )}\r\n`;
}
