import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { sampleSize } from '../../../testing/sample.ts';
import {
  ASSIGNMENT,
  fileOf,
  idOf,
  inputOf,
  rowOf,
  students,
  TIME,
  uploadOf,
  type ClassInput,
  type Row,
  type Student,
  type System,
} from '../../../testing/class/random-class.ts';

type Edit = (input: ClassInput, student: Student, system: System) => ClassInput;

const penalties = fc.constantFrom('10', '10', undefined);
const runs = (full: number) => ({ seed: 7341, numRuns: sampleSize(full) });

const editRow = (input: ClassInput, { id }: Student, edit: (row: Row) => Row): ClassInput => ({
  ...input,
  rows: input.rows.map((row) => (idOf(row) === String(id) ? edit(row) : row)),
});
const mapCells = (row: Row, headings: RegExp, edit: (cell: string) => string): Row =>
  Object.fromEntries(Object.entries(row).map(([key, cell]) => [key, headings.test(key) && cell ? edit(cell) : cell]));
const renameColumns = (input: ClassInput, headings: RegExp): ClassInput => ({
  ...input,
  rows: input.rows.map((row) =>
    Object.fromEntries(Object.entries(row).map(([key, cell], i) => [headings.test(key) ? `Kolom ${i}` : key, cell])),
  ),
});
const renameFile = ({ files, ...input }: ClassInput, from: string, to: string): ClassInput => ({
  ...input,
  files: Object.fromEntries(Object.entries(files).map(([path, points]) => [path === from ? to : path, points])),
});

const EXTENSIONS = /^(?:Extension|Due date|Status)$/;

const damages: Record<string, Edit> = {
  'a time': (input, student, system) => editRow(input, student, (row) => ({ ...row, [TIME[system]]: '45 Dez' })),
  'an empty time': (input, student, system) => editRow(input, student, (row) => ({ ...row, [TIME[system]]: '' })),
  'the heading of the times': (input) => renameColumns(input, /submission/i),
  "an extension's date": (input, student) =>
    editRow(input, student, (row) => mapCells(row, EXTENSIONS, (cell) => cell.replace(/-12-| days/, '-13-'))),
  'the wording of a status': (input, student) =>
    editRow(input, student, (row) => mapCells(row, EXTENSIONS, (cell) => cell.replace('Extension granted', 'Uitstel'))),
  'the heading of the extensions': (input) => renameColumns(input, EXTENSIONS),
  'one maximum': (input, student) => ({
    ...input,
    rows: input.rows.map((row) =>
      [String(student.id), ''].includes(idOf(row))
        ? mapCells(row, /^Maximum|\(77\)$/, (cell) => cell.replace('50.00', '#REF!'))
        : row,
    ),
  }),
  'the name of a submission': (input, student, system) => renameFile(input, fileOf(system, student), 'xq/one.ts'),
  'the id of a submission': (input, student, system) =>
    renameFile(input, fileOf(system, student), fileOf(system, student).replace(`_${student.id}_`, '_999_')),
  'a name on the roster': (input, student) =>
    editRow(input, student, (row) => mapCells(row, /^(?:Student|Full name)$/, () => '???')),
};

const stranger: Student = {
  id: 300,
  points: 20,
  daysLate: 1,
  extensionDays: 2,
  isExtensionInStatus: false,
  previousMark: '',
  isLocked: false,
};
const withFile = (input: ClassInput, path: string): ClassInput => ({ ...input, files: { ...input.files, [path]: 20 } });

const additions: Record<string, Edit> = {
  'a stray document': (input) => withFile(input, 'notes.pdf'),
  'a stray archive': (input) => withFile(input, 'backup.rar'),
  'a folder of somebody else': (input) => withFile(input, 'tutor/one.ts'),
  'a namesake who has left the class': (input, student, system) =>
    withFile(input, fileOf(system, { ...stranger, id: student.id + 600 })),
  'a student': (input, _, system) => ({
    ...withFile(input, fileOf(system, stranger)),
    rows: [...input.rows, rowOf(system, stranger)],
  }),
  "another assignment's column": (input) => ({
    ...input,
    rows: input.rows.map((row) => ({ ...row, 'Essay due 22 Dec (78)': '12.00' })),
  }),
  "another assignment's file": (input, student, system) =>
    student.points === null ? input : withFile(input, fileOf(system, student).replace('one.ts', 'two.ts')),
};

const isMark = (outcome = ''): boolean => /^\d/.test(outcome);

describe.each(['moodle', 'canvas'] as const)('a class from %s', (system) => {
  /** Checks the outcomes of each student of a generated class, before and after an edit. */
  function checkEdit(edit: Edit, check: (before: string, after: string | undefined) => void) {
    const property = fc.property(students, fc.nat(), penalties, async (members, index, latePenalty) => {
      const input = inputOf(system, members, latePenalty);
      const before = await uploadOf(system, input);
      const after = await uploadOf(system, edit(input, members[index % members.length] as Student, system));
      expect([...before.outcomes.values()]).not.toContain('held');
      for (const [id, outcome] of before.outcomes) check(outcome, after.outcomes.get(id));
    });
    return fc.assert(property, runs(10));
  }

  test.each(Object.entries(damages))('making %s unreadable leaves each mark the same or held', (_, edit) =>
    checkEdit(edit, (before, after) => {
      if (isMark(before) || isMark(after)) expect([before, 'held']).toContain(after);
    }),
  );

  test.each(Object.entries(additions))("adding %s changes nobody's mark", (_, edit) =>
    checkEdit(edit, (before, after) => {
      if (isMark(before) || isMark(after)) expect(after).toBe(before);
    }),
  );

  /** What an import can change, by student id and heading. Moodle skips an empty mark, and Canvas erases with it. */
  function importInto(gradebook: Map<string, string>, rows: readonly Row[]) {
    for (const row of rows.filter((one) => idOf(one) !== '')) {
      for (const [heading, cell] of Object.entries(row)) {
        const key = `${idOf(row)} ${heading}`;
        if (gradebook.has(key) && (cell !== '' || heading !== 'Grade')) gradebook.set(key, cell);
      }
    }
  }

  test('any sequence of uploads from one export changes only the marked cells', async () => {
    const markHeading = system === 'canvas' ? ASSIGNMENT : 'Grade';
    const headings = [markHeading, 'Week 2 (76)', 'Feedback comments'];
    const subsets = fc.array(fc.array(fc.boolean(), { minLength: 5, maxLength: 5 }), { minLength: 1, maxLength: 3 });
    const property = fc.property(students, subsets, async (members, selections) => {
      const input = inputOf(system, members, '10');
      // The instructor has edited every cell since the export.
      const gradebook = new Map(members.flatMap(({ id }) => headings.map((heading) => [`${id} ${heading}`, 'edited'])));
      const expected = new Map(gradebook);
      for (const selection of selections) {
        const graded = members.filter(({ points }, i) => points !== null && (i === 0 || selection[i]));
        const { rows } = await uploadOf(system, { ...input, files: inputOf(system, graded).files });
        importInto(gradebook, rows);
        for (const { id, points, daysLate, extensionDays } of graded.filter(({ isLocked }) => !isLocked)) {
          const share = 1 - Math.max(0, daysLate - extensionDays) / 10;
          expected.set(`${id} ${markHeading}`, String(Number(((points ?? 0) * share * 2.5).toFixed(2))));
        }
        expect(gradebook).toEqual(expected);
      }
    });
    await fc.assert(property, runs(40));
  });
});
