import Papa from 'papaparse';
import { expect, test } from 'vitest';
import { runClass } from '../../../testing/class/run-class.ts';

interface Cells {
  readonly previous?: string;
  readonly maximum?: string;
  readonly gradedAt?: string;
}

/** Grades one student of a Moodle worksheet, who earns `points` of 20. */
async function uploadToMoodle(points: number, { previous = '', maximum = '20.00', gradedAt = '-' }: Cells = {}) {
  const people = Papa.unparse([
    ['Identifier', 'Full name', 'Grade', 'Maximum grade', 'Last modified (grade)'],
    ['Participant 4', 'Ada', previous, maximum, gradedAt],
  ]);
  const { gradebook, scores } = await runClass({ 'Ada_4_assignsubmission_file/one.ts': points }, { people });
  const [, , mark, time] = Papa.parse<string[]>(gradebook?.csv ?? '').data[1] ?? [];
  return { mark, time, summary: gradebook?.summary, scores };
}

test.each([
  ['10', '7.5'],
  ['10.000', '7.5'],
  ['10,000', '7,5'],
  ['10.00000', '7.5'],
  ['10,0000', '7,5'],
  ['1000,000', '750'],
])("reads Moodle's maximum %s", async (maximum, mark) => {
  expect(await uploadToMoodle(15, { maximum })).toMatchObject({ mark });
});

test('an equal mark with three decimals does not count as replaced', async () => {
  expect((await uploadToMoodle(15, { previous: '15.000' })).summary).not.toContain('replaces');
  expect((await uploadToMoodle(15, { previous: '14.000' })).summary).toContain('Ada (14.000 → 15)');
});

test("Canvas's maximum may separate thousands, so one with two readings holds the mark", async () => {
  const gradeWith = (maximum: string): ReturnType<typeof runClass> =>
    runClass({ 'ada_1_8_one.ts': 15 }, { people: `Student,ID,W (7)\nPoints Possible,,"${maximum}"\nAda,1,` });
  expect((await gradeWith('1,000.00')).scores).toMatchObject([{ 'gradebook mark': '750' }]);
  expect((await gradeWith('1,000')).scores).toMatchObject([{ decision: 'held' }]);
});

test.each([
  ['Tuesday, 2 March 2027, 6:05 PM', '2027-03-02 18:05:00'],
  ['Dienstag, 2. März 2027, 18:05', '2027-03-02 18:05:00'],
  ['mardi 2 mars 2027, 18:05', '2027-03-02 18:05:00'],
  ['mardi 2 février 2027,  08:05', '2027-02-02 08:05:00'],
  ['martes, 2 de marzo de 2027, 18:05', '2027-03-02 18:05:00'],
  ['22.03.2027 18:05', '2027-03-22 18:05:00'],
  ['2027-03-02 18:05 Europe/Berlin', '2027-03-02 18:05:00+01:00'],
  ['-', '-'],
])('writes the grading time %s as %s for Moodle', async (gradedAt, time) => {
  expect(await uploadToMoodle(15, { gradedAt })).toMatchObject({ time });
});

test('a mark of 0 is positive for the importer, and 0 in the five decimals that Moodle stores', async () => {
  const { mark, scores } = await uploadToMoodle(0, { previous: '12.00' });
  expect(Number(mark)).toBeGreaterThan(0);
  expect(Number(mark).toFixed(5)).toBe('0.00000');
  expect(scores).toMatchObject([{ 'gradebook mark': '0' }]);
});

test('spaces around headings and identifiers are not uploaded', async () => {
  const people = 'Full name, Identifier , Grade, Maximum grade, Last modified (grade)\nAda, Participant 4, , 20, -';
  const { gradebook } = await runClass({ 'Ada_4_assignsubmission_file/one.ts': 15 }, { people });
  expect(gradebook?.csv).toBe('Full name,Identifier,Grade,Last modified (grade)\r\nAda,Participant 4,15,-\r\n');
});
