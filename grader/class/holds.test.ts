import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readOutputFiles } from './testing/fake-class.ts';
import { runClass, type Files } from './testing/run-class.ts';
import { zipOf } from './testing/zip.ts';

const deadline = { due: '2026-12-20 18:00 Europe/Berlin', latePenalty: '10' };
const [PUNCTUAL, LATE] = ['2026-12-20 12:00', '2026-12-21 12:00'];
const IN_WORKBOOK = 'tasks/task-01-one/one.ts';
const STARTER = "const a = () => notWritten('a');";
const zipWith = (name: string, points: number) => zipOf([{ name, text: 'x'.repeat(points) }]);

/** Grades Ada's Moodle folder with these files and roster cells. */
function gradeAda(files: Files, cells: Readonly<Record<string, string>> = {}, options = deadline) {
  const row = {
    Identifier: 'Participant 1',
    'Full name': 'Ada',
    Grade: '',
    'Maximum grade': '20',
    'Last modified (submission)': PUNCTUAL,
    ...cells,
  };
  const people = [Object.keys(row), Object.values(row)].map((line) => line.join(';')).join('\n');
  const inFolder = Object.entries(files).map(([path, text]) => [`Ada_1_assignsubmission_file/${path}`, text] as const);
  return runClass(Object.fromEntries(inFolder), { people, ...options });
}

const late = (cells: Record<string, string>) => ({ 'Last modified (submission)': LATE, ...cells });

test.each<[string, Files, Record<string, string>, RegExp]>([
  ['two versions, beside another week’s file', { 'one.ts': 5, 'old/one.ts': 6, 'two.ts': 7 }, {}, /different versions/],
  ['a different version in a zip', { 'one.ts': 5, 'w.zip': zipWith('one.ts', 6) }, {}, /different versions/],
  ['different versions in two zips', { 'a.zip': zipWith('one.ts', 5), 'b.zip': zipWith('one.ts', 6) }, {}, /different/],
  ['a damaged zip', { 'one.ts': 5, 'w.zip': 'damaged' }, {}, /zip can’t be read/],
  ['another kind of archive', { 'one.ts': STARTER, 'w.7z': 1 }, {}, /w\.7z may contain the work/],
  ['a zip in a zip', { 'w.zip': zipWith('inner.zip', 1) }, {}, /inner\.zip may contain the work/],
  ['a starter beside a renamed file', { 'one.ts': STARTER, 'one_final.ts': 9 }, {}, /one_final\.ts may be the work/],
  ['only code with an unknown name', { 'homework.ts': 9 }, {}, /homework\.ts may be the work/],
  ['a starter beside text with the file’s name', { 'one.ts': STARTER, 'one.txt': 9 }, {}, /one\.txt may be the work/],
  ['a written file beside a renamed one', { 'one.ts': 5, 'one_final.ts': 9 }, {}, /one_final\.ts may be the work/],
  ['a file manager’s duplicate', { 'one.ts': 5, 'one copy.ts': 9 }, {}, /different versions/],
  [
    'a workbook’s starter and an unknown folder',
    { [IN_WORKBOOK]: STARTER, 'mine/one.ts': 9 },
    {},
    /mine may be the work/,
  ],
  ['a folder outside the workbook', { [`book/${IN_WORKBOOK}`]: STARTER, 'mine/one.ts': 9 }, {}, /mine may be the work/],
  [
    'the file in another task’s folder',
    { [IN_WORKBOOK]: STARTER, 'tasks/task-02-two/one.ts': 9 },
    {},
    /may be the work/,
  ],
  ['a date without a time of day', { 'one.ts': 5 }, { 'Last modified (submission)': '2026-12-20' }, /no time of day/],
  ['a document with the file’s name', { 'one.ts': '%PDF-1.4' }, {}, /is a document/],
  ['an unreadable time', { 'one.ts': 5 }, { 'Last modified (submission)': 'maandag' }, /`maandag` can’t be read/],
  ['a missing time', { 'one.ts': 5 }, { 'Last modified (submission)': '-' }, /time is missing/],
  ['a status without a submission', { 'one.ts': 5 }, { Status: 'Keine Abgabe' }, /the roster lists none/],
  ['an unreadable maximum', { 'one.ts': 5 }, { 'Maximum grade': '#REF!' }, /maximum is missing/],
  ['a maximum with two readings', { 'one.ts': 5 }, { 'Maximum grade': '1,000' }, /maximum is missing/],
  ...['2', 'yes', '#N/A', '01/02/2027'].map((cell): [string, Files, Record<string, string>, RegExp] => [
    `the extension ${cell}`,
    { 'one.ts': 5 },
    late({ Extension: cell }),
    /may be an extension/,
  ]),
  ['a number of extra days', { 'one.ts': 5 }, late({ 'Extra days': '2' }), /may be an extension/],
  ['a duration in an unknown column', { 'one.ts': 5 }, late({ Uitstel: '48h' }), /may be an extension/],
  ['a Dutch date in an unknown column', { 'one.ts': 5 }, late({ Uitstel: '23 december 2026' }), /may be an extension/],
  ['a Japanese date in the status', { 'one.ts': 5 }, late({ Status: '延長: 2026年12月23日' }), /may be an extension/],
])('holds a mark with %s', async (_, files, cells, reason) => {
  const { out, held, scores, gradebook } = await gradeAda(files, cells);
  expect(held).toMatch(reason);
  expect(scores).toMatchObject([{ decision: 'held', points: '', 'gradebook mark': '' }]);
  expect([gradebook?.csv, existsSync(join(out, 'upload/feedback.zip'))]).toEqual([null, false]);
  const pages = readOutputFiles(out);
  expect(pages['index.html']).toContain('Held marks');
  expect(pages['students/Ada_1/report.html']).toContain('There is no mark yet');
});

test.each<[string, Files, Record<string, string>, string]>([
  ['a starter beside a zip with the work', { 'one.ts': STARTER, 'w.zip': zipWith('one.ts', 6) }, {}, '6'],
  ['another week’s file beside a zip with the work', { 'two.ts': 9, 'w.zip': zipWith('one.ts', 6) }, {}, '6'],
  ['the same file in a zip', { 'one.ts': 6, 'w.zip': zipWith('one.ts', 6) }, {}, '6'],
  ['a zip of pictures, and a helper', { 'one.ts': 6, 'helper.ts': 1, 'w.zip': zipWith('a.png', 1) }, {}, '6'],
  ['two versions of another week’s file', { 'one.ts': 6, 'two.ts': 1, 'old/two.ts': 2 }, {}, '6'],
  ['a backup in the task’s own folder', { [IN_WORKBOOK]: 6, 'tasks/task-01-one/one_old.ts': 1 }, {}, '6'],
  [
    'numbered zips',
    { 'w.zip': zipWith('one.ts', 5), 'w (1).zip': zipWith('one.ts', 6), 'w (2).zip': zipWith('two.ts', 1) },
    {},
    '6',
  ],
  ['a starter without a time', { 'one.ts': 'notWritten()' }, { 'Last modified (submission)': '' }, '12'],
  ['an earlier day without a time', { 'one.ts': 6 }, { 'Last modified (submission)': '2026-12-19' }, '6'],
  ['a corrected time', { 'one.ts': 6 }, { 'Last modified (submission)': 'maandag', 'Submission Time': PUNCTUAL }, '6'],
  ['a late student’s last visit', { 'one.ts': 10 }, late({ 'Last Access': '2026-12-27 10:00' }), '9'],
  ['a punctual student’s unknown date', { 'one.ts': 6 }, { Uitstel: '23 december 2026' }, '6'],
  [
    'a late student’s other cells',
    { 'one.ts': 10 },
    late({ Quiz: '18/20', Term: 'Fall 2026', Status: '2 days late' }),
    '9',
  ],
])('holds nothing with %s', async (_, files, cells, mark) => {
  expect((await gradeAda(files, cells)).scores).toMatchObject([{ decision: 'marked', 'gradebook mark': mark }]);
});

test('a second task’s work under another name holds the mark', async () => {
  const { held } = await runClass({ 'ada/one.ts': 5, 'ada/task2.ts': 5, 'ben/one.ts': 5 }, { bothTasks: true });
  expect(held).toMatch(/^ada: task2\.ts may be the work[^\n]*$/);
});

test.each<[string, Files, RegExp]>([
  [
    'later code under another name',
    { '19-10-00-00_one.ts': 5, '20-10-00-00_final.ts': 6 },
    /final\.ts may be the work/,
  ],
  [
    'two zips at one time',
    { '20-10-00-00_new.zip': zipWith('one.ts', 5), '20-10-00-00_old.zip': zipWith('one.ts', 6) },
    /different/,
  ],
  [
    'an earlier attempt’s problems',
    { '19-10-00-00_one_x.ts': 5, '19-10-00-00_w.rar': 1, '20-10-00-00_one.ts': 6, '20-10-00-00.txt': 1 },
    /^$/,
  ],
])('judges Blackboard attempts with %s', async (_, files, reason) => {
  const named = Object.entries(files).map(([name, text]) => [`one_ada_attempt_2026-12-${name}`, text] as const);
  expect((await runClass(Object.fromEntries(named))).held).toMatch(reason);
});

test('no doubt about a time matters if lateness costs nothing', async () => {
  const cells = { 'Last modified (submission)': 'maandag', Extension: 'yes' };
  expect((await gradeAda({ 'one.ts': 6 }, cells, { ...deadline, latePenalty: '0' })).marks).toEqual(['Ada=6']);
});

test('another week’s file alone is nothing submitted, and not a zero', async () => {
  expect((await gradeAda({ 'two.ts': 9 })).scores).toMatchObject([{ decision: 'nothing submitted', points: '' }]);
});

test.each<[string, string | undefined, Files, string]>([
  [
    'an archive beside a folder',
    undefined,
    { 'ada/one.ts': 5, 'ada.rar': 1, 'ben/one.ts': 5, 'ben.pdf': 1 },
    'ada, ada.rar: ada.rar is',
  ],
  [
    'a submission that is not in the download',
    'Name,Submission Time\nAda,2026-12-20\nBen,',
    { 'ben/one.ts': 5 },
    'Ada: The roster lists',
  ],
  [
    'a submission without a known name',
    'Name\nAda\nBen',
    { 'ben/one.ts': 5, 'final/one.ts': 6 },
    'Ada: No submission has this name, but final',
  ],
  [
    'anonymous grading in Canvas',
    'Name\nAda\nBen',
    { 'anon_x_8_one.ts': 5, 'anon_y_9_one.ts': 6 },
    'Ada, Ben: Canvas hides',
  ],
  [
    'a resubmission under a longer name',
    'Name\nAda\nAdam',
    { 'ada/one.ts': 5, 'ada (1)/one.ts': 6, 'adam/one.ts': 7 },
    'Ada: ada (1) may be another',
  ],
])('names one reason for %s', async (_, people, files, reason) => {
  const { held } = await runClass(files, { ...(people && { people }) });
  expect(held.split('\n')).toEqual([expect.stringContaining(reason)]);
});
