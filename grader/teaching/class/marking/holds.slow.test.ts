import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { codeFor, readOutputFiles } from '../../../testing/class/fake-class.ts';
import { runClass, type Files } from '../../../testing/class/run-class.ts';
import { zipOf } from '../../../testing/class/zip.ts';

const deadline = { due: '2026-12-20 18:00 Europe/Berlin', latePenalty: '10' };
const [PUNCTUAL, LATE] = ['2026-12-20 12:00', '2026-12-21 12:00'];
const IN_WORKBOOK = 'tasks/task-01-one/one.ts';
const STARTER = "export const one = () => notWritten('one');";
const zipWith = (name: string, points: number) =>
  zipOf([{ name, text: name.endsWith('.ts') ? codeFor(points, name.slice(0, -3)) : 'x' }]);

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
  ["two versions, beside another week's file", { 'one.ts': 5, 'old/one.ts': 6, 'two.ts': 7 }, {}, /different versions/],
  ['a different version in a zip', { 'one.ts': 5, 'w.zip': zipWith('one.ts', 6) }, {}, /different versions/],
  ['different versions in two zips', { 'a.zip': zipWith('one.ts', 5), 'b.zip': zipWith('one.ts', 6) }, {}, /different/],
  ['a damaged zip', { 'one.ts': 5, 'w.zip': 'damaged' }, {}, /zip can't be read/],
  ['another kind of archive', { 'one.ts': STARTER, 'w.7z': 1 }, {}, /w\.7z may contain the work/],
  ['a damaged zip in a zip', { 'w.zip': zipWith('inner.zip', 1) }, {}, /w\.zip\/inner\.zip: The zip can't be read/],
  ['a starter beside a document', { 'one.ts': STARTER, 'one.pdf': '%PDF-1.4' }, {}, /one\.pdf is a document/],
  [
    'a starter beside code without exports',
    { 'one.ts': STARTER, 'a.ts': 'const one = 1' },
    {},
    /a\.ts may be the work/,
  ],
  ['a date without a time of day', { 'one.ts': 5 }, { 'Last modified (submission)': '2026-12-20' }, /no time of day/],
  ["a document with the file's name", { 'one.ts': '%PDF-1.4' }, {}, /is a document/],
  ['an unreadable time', { 'one.ts': 5 }, { 'Last modified (submission)': 'maandag' }, /`maandag` can't be read/],
  ['a missing time', { 'one.ts': 5 }, { 'Last modified (submission)': '-' }, /time is missing/],
  ['a status without a submission', { 'one.ts': 5 }, { Status: 'Keine Abgabe' }, /the roster lists none/],
  ['an unreadable maximum', { 'one.ts': 5 }, { 'Maximum grade': '#REF!' }, /maximum is missing/],
  ['a maximum that is no number', { 'one.ts': 5 }, { 'Maximum grade': 'twenty' }, /maximum is missing/],
  ...['2', 'yes', '#N/A', '31/02/2027'].map((cell): [string, Files, Record<string, string>, RegExp] => [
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
  ["another week's file beside a zip with the work", { 'two.ts': 9, 'w.zip': zipWith('one.ts', 6) }, {}, '6'],
  ['the same file in a zip', { 'one.ts': 6, 'w.zip': zipWith('one.ts', 6) }, {}, '6'],
  [
    'a zip of pictures, and a helper',
    { 'one.ts': 6, 'helper.ts': 'export const help = 1;', 'w.zip': zipWith('a.png', 1) },
    {},
    '6',
  ],
  ["two versions of another week's file", { 'one.ts': 6, 'two.ts': 1, 'old/two.ts': 2 }, {}, '6'],
  ["a backup in the task's own folder", { [IN_WORKBOOK]: 6, 'tasks/task-01-one/one_old.ts': 1 }, {}, '6'],
  ['a starter without a time', { 'one.ts': 'notWritten()' }, { 'Last modified (submission)': '' }, '12'],
  ['an earlier day without a time', { 'one.ts': 6 }, { 'Last modified (submission)': '2026-12-19' }, '6'],
  ['a corrected time', { 'one.ts': 6 }, { 'Last modified (submission)': 'maandag', 'Submission Time': PUNCTUAL }, '6'],
  ["a late student's last visit", { 'one.ts': 10 }, late({ 'Last Access': '2026-12-27 10:00' }), '9'],
  ["a punctual student's unknown date", { 'one.ts': 6 }, { Uitstel: '23 december 2026' }, '6'],
  [
    "a late student's other cells",
    { 'one.ts': 10 },
    late({ Quiz: '18/20', Term: 'Fall 2026', Status: '2 days late' }),
    '9',
  ],
])('holds nothing with %s', async (_, files, cells, mark) => {
  expect((await gradeAda(files, cells)).scores).toMatchObject([{ decision: 'marked', 'gradebook mark': mark }]);
});

test.each<[string, Files, RegExp]>([
  [
    'two zips at one time',
    { '20-10-00-00_new.zip': zipWith('one.ts', 5), '20-10-00-00_old.zip': zipWith('one.ts', 6) },
    /different/,
  ],
  [
    "an earlier attempt's problems",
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

test("another week's file alone is nothing submitted, and not a zero", async () => {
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
    'resubmissions under other names',
    'Name,Email\nAda King,ak@example.edu\nBen Ng,bn@example.edu\nCem Öz,cem@example.edu',
    { 'ak/one.ts': 5, 'Ben Ng/one.ts': 5, 'cem/one.ts': 5, 'late/ak2/one.ts': 6, 'late/ben_final.ts': 6 },
    'Ben Ng, Ada King: late may be another',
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

test('a row of totals in a worksheet changes no mark', async () => {
  const people = 'Identifier,Full name,Grade,Maximum grade\nParticipant 1,Ada,,40\nParticipant 2,Ben,,40\nTotal,,,80';
  const { scores } = await runClass({ 'Ada_1_assignsubmission_file/one.ts': 5 }, { people });
  expect(scores.map((row) => row['gradebook mark'])).toEqual(['10', '']);
});

test.each<[string, Files]>([
  ['pasted code', { 'onlinetext.html': `<pre>${codeFor(5)}</pre>` }],
  ['a download without work', { 'w.zip': zipWith('README.md', 1) }],
])('%s gives no mark, and is listed for checking', async (_, files) => {
  const { scores, warnings } = await gradeAda(files);
  expect(scores).toMatchObject([{ decision: 'nothing submitted' }]);
  expect(warnings).toContain('Look at it before you enter a zero');
});

test.each<[string, Files, RegExp]>([
  ['a starter beside a document', { 'one.ts': STARTER, 'essay.docx': 'PK\x03\x04' }, /Only starters .* other files/],
  [
    'pasted code beside a faulty file',
    { 'one.ts': 5, 'text.html': `<pre>${codeFor(9)}` },
    /text\.html may be the work/,
  ],
  ['pasted code beside a correct file', { 'one.ts': 20, 'text.html': `<pre>${codeFor(9)}` }, /^$/],
  ['a report beside a faulty file', { 'one.ts': 5, 'one.pdf': '%PDF-1.4' }, /^$/],
])('checks a mark with %s', async (_, files, warning) => {
  expect(await gradeAda(files)).toMatchObject({ held: '', warnings: expect.stringMatching(warning) as string });
});
