import * as fc from 'fast-check';
import Papa from 'papaparse';
import { runClass, type Files } from './run-class.ts';

/** A generated student. Times count days after the deadline. */
export interface Student {
  readonly id: number;
  /** Null if nothing was submitted. */
  readonly points: number | null;
  readonly daysLate: number;
  readonly extensionDays: number;
  readonly isExtensionInStatus: boolean;
  readonly previousMark: string;
  readonly isLocked: boolean;
}

export type Row = Readonly<Record<string, string>>;

/** The inputs of `grade class`, in a form that tests can edit. */
export interface ClassInput {
  readonly files: Files;
  readonly rows: readonly Row[];
  readonly latePenalty?: string;
}

export type System = 'moodle' | 'canvas';

export const ASSIGNMENT = 'Week 3 (77)';
export const TIME = { moodle: 'Last modified (submission)', canvas: 'Submission Time' } as const;

const NAMES = ['Ada King', 'Ben Okri', 'Cem Öz', 'Ada King', 'Wei Li', 'Li Wei'];

export const students: fc.Arbitrary<readonly Student[]> = fc
  .array(
    fc.record({
      points: fc.option(fc.integer({ min: 1, max: 20 }), { freq: 6 }),
      daysLate: fc.integer({ min: 0, max: 3 }),
      extensionDays: fc.integer({ min: 0, max: 2 }),
      isExtensionInStatus: fc.boolean(),
      previousMark: fc.constantFrom('', '', '7.00'),
      isLocked: fc.constantFrom(false, false, false, true),
    }),
    { minLength: 2, maxLength: 5 },
  )
  // A class needs a submission.
  .map((drawn) => drawn.map((one, i) => ({ ...one, id: 101 + i, points: i === 0 ? (one.points ?? 20) : one.points })));

const nameOf = ({ id }: Student): string => NAMES[id % NAMES.length] ?? '';
const dayOf = (days: number): string => `2026-12-${20 + days}`;

export function fileOf(system: System, student: Student): string {
  const [name, { id }] = [nameOf(student), student];
  if (system === 'moodle') return `${name}_${id}_assignsubmission_file/one.ts`;
  return `${name.toLowerCase().replace(' ', '')}_${student.daysLate > 0 ? 'LATE_' : ''}${id}_${id + 900}_one.ts`;
}

export function rowOf(system: System, student: Student): Row {
  const { id, points, daysLate, extensionDays, isExtensionInStatus, previousMark, isLocked } = student;
  const time = points === null ? '' : `${dayOf(daysLate)} 12:00`;
  const extension = extensionDays > 0 ? `${dayOf(extensionDays)} 18:00` : '';
  if (system === 'canvas')
    return {
      Student: nameOf(student),
      ID: String(id),
      'SIS Login ID': `u${id}`,
      Section: 'A',
      'Week 2 (76)': '3.00',
      [ASSIGNMENT]: isLocked ? 'EX' : previousMark,
      [TIME.canvas]: time,
      Extension: extension && isExtensionInStatus ? `${extensionDays} days` : extension,
    };
  const granted = extension && isExtensionInStatus ? ` - Extension granted until: ${extension}` : '';
  return {
    Identifier: `Participant ${id}`,
    'Full name': nameOf(student),
    Status: (points === null ? 'No submission' : 'Submitted for grading') + granted,
    'Due date': granted ? '' : extension,
    Grade: previousMark,
    'Maximum grade': '50.00',
    'Grade can be changed': isLocked ? 'No' : 'Yes',
    [TIME.moodle]: time,
    'Last modified (grade)': '-',
    'Feedback comments': 'Old comment',
  };
}

export function inputOf(system: System, members: readonly Student[], latePenalty?: string): ClassInput {
  const rows = members.map((student) => rowOf(system, student));
  const blank = Object.fromEntries(Object.keys(rows[0] ?? {}).map((heading) => [heading, '']));
  const maxima = { ...blank, Student: 'Points Possible', 'Week 2 (76)': '10.00', [ASSIGNMENT]: '50.00' };
  return {
    files: Object.fromEntries(
      members.flatMap((one) => (one.points === null ? [] : [[fileOf(system, one), one.points]])),
    ),
    rows: system === 'canvas' ? [maxima, ...rows] : rows,
    ...(latePenalty !== undefined && { latePenalty }),
  };
}

export interface Upload {
  /** The rows of `upload/gradebook.csv`. */
  readonly rows: readonly Row[];
  /** By student id: the uploaded mark, or else the kind of decision. */
  readonly outcomes: ReadonlyMap<string, string>;
}

export async function uploadOf(system: System, { files, rows, latePenalty }: ClassInput): Promise<Upload> {
  const { gradebook, scores } = await runClass(files, {
    people: Papa.unparse([...rows]),
    due: '2026-12-20 18:00 UTC',
    latePenalty,
    ...(system === 'canvas' && { column: '77' }),
  });
  const uploaded = Papa.parse<Row>(gradebook?.csv ?? '', { header: true, skipEmptyLines: true }).data;
  const outcomes = new Map(scores.flatMap(({ id, decision = '' }) => (id ? [[id, decision]] : [])));
  // Moodle stores five decimals.
  for (const row of uploaded)
    if (idOf(row)) outcomes.set(idOf(row), row[ASSIGNMENT] ?? String(Number(Number(row['Grade']).toFixed(5))));
  return { rows: uploaded, outcomes };
}

export function idOf(row: Row): string {
  return row['ID'] ?? row['Identifier']?.replace('Participant ', '') ?? '';
}
