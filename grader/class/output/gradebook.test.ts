import Papa from 'papaparse';
import { expect, test } from 'vitest';
import { runClass } from '../testing/run-class.ts';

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
