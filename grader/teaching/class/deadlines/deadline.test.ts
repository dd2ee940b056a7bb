import { expect, test } from 'vitest';
import { followRenames, formatLateness, parseExtension } from './deadline.ts';
import { readOutputFiles } from '../../../testing/class/fake-class.ts';
import { runClass, type Files } from '../../../testing/class/run-class.ts';

const due = '2026-12-20 18:00 Europe/Berlin';
const attempt = (login: string, time: string, file = 'one.ts') => `W3_${login}_attempt_2026-12-${time}_${file}`;

test('without a penalty, late attempts are left out, and a late student has one row', async () => {
  const files = {
    [attempt('ada', '20-18-00-00')]: 5,
    [attempt('ada', '20-18-00-01')]: 20,
    [attempt('ben', '22-10-00-00')]: 20,
  };
  expect((await runClass(files, { due, people: 'Name,Login\nAda,ada\nBen,ben' })).scores).toMatchObject([
    { name: 'Ada', points: '5', lateness: '0:00:00', remark: '1 attempt after the due date left out.' },
    { name: 'Ben', points: '', lateness: '40:00:00', submitted: '2026-12-22T10:00:00+01:00' },
  ]);
  expect((await runClass(files, { due, zone: 'Asia/Tokyo' })).marks).toEqual(['ada=20', 'ben=']);
});

test('the penalty applies per started day, to the tasks that were late', async () => {
  const { scores, out } = await runClass(
    {
      [attempt('ada', '20-10-00-00')]: 20,
      [attempt('ada', '21-18-00-01')]: 20,
      [attempt('ada', '21-18-00-01', 'two.ts')]: 15,
      [attempt('ben', '21-18-00-00')]: 10,
      [attempt('ben', '30-10-00-00')]: 20,
      [attempt('cem', '30-10-00-00')]: 20,
    },
    { due, latePenalty: '25', bothTasks: true },
  );
  expect(scores.map((row) => `${row['points']} of ${row['raw points']}`)).toEqual([
    '27.5 of 35',
    '7.5 of 10',
    '0 of 20',
  ]);
  expect(readOutputFiles(out)['students/W3_ada/report.html']).toContain(
    'Your mark is 27.5 points. The tests gave 35, and the late penalty leaves 27.5.',
  );
});

test('an extension is a date or a duration, and never shortens the deadline', async () => {
  const files = Object.fromEntries(['a', 'b', 'c', 'd'].map((login) => [attempt(login, '22-17-00-00'), 10]));
  const people = 'Login,Extension (days)\na,2026-12-22\nb,2\nc,+24h\nd,2026-12-01';
  const { scores, warnings, held } = await runClass(files, { due, people, latePenalty: '10' });
  expect(scores.map(({ points }) => points)).toEqual(['10', '10', '9', '']);
  expect(held).toMatch(/^d: .* `2026-12-01` ends before/);
  expect(warnings).toMatch(/^A date before .* ignored for d\.$/);
  const dueDates = await runClass(files, { due, people: 'Login,Due date\nd,2026-12-01', latePenalty: '10' });
  expect(dueDates.marks).toContain('[W3_d]=8');
});

test.each([
  ['2026-10-24T18:00:00+02:00', '1 day', '2026-10-25T18:00:00+01:00'],
  ['2026-10-24T18:00:00+02:00', '24h', '2026-10-25T17:00:00+01:00'],
  ['2026-10-24T18:00:00+02:00', '1.5 days', '2026-10-26T06:00:00+01:00'],
  ['2026-10-24T18:00:00+02:00', '0.5 weeks', '2026-10-28T05:00:00+01:00'],
  ['2026-10-24T18:00:00+02:00', '1,01 hours', '2026-10-24T19:00:36+02:00'],
  ['2026-03-28T02:30:00+01:00', '1 day', '2026-03-29T03:30:00+02:00'],
  ['2026-10-24T02:30:00+02:00', '1 day', '2026-10-25T02:30:00+02:00'],
  ['2026-03-22T02:30:00+01:00', '31 weeks', '2026-10-25T02:30:00+01:00'],
])('%s with an extension of %s is %s', (classDue, text, ownDue) => {
  const deadline = { due: classDue, zone: 'Europe/Berlin', isZoneExplicit: false, latePenalty: null, extensions: [] };
  expect(parseExtension(text, deadline)).toBe(ownDue);
});

test('lateness has whole seconds and any number of hours', () => {
  expect([0, 61.5, 3_600_001].map(formatLateness)).toEqual(['0:00:00', '0:01:01', '1000:00:01']);
});

test("Moodle's worksheet gives times and extensions", async () => {
  const files = { 'Ada_1_assignsubmission_file/one.ts': 10, 'Ben_2_assignsubmission_file/one.ts': 10 };
  const people = [
    'Identifier;Full name;Status;Last modified (submission)',
    'Participant 1;Ada;Submitted for grading;Monday, 21 December 2026, 9:00 AM',
    'Participant 2;Ben;Submitted for grading - Extension granted until: Tuesday, 22 December 2026, 6:00 PM;Monday, 21 December 2026, 9:00 AM',
  ].join('\n');
  expect((await runClass(files, { due, people })).marks).toEqual(['Ada=', 'Ben=10']);
});

test("timestamp.txt counts only in nbgrader's layout", async () => {
  const submitted = async (folder: string, others: Files = {}) => {
    const files = {
      [`${folder}/one.ts`]: 1,
      [`${folder}/timestamp.txt`]: '2026-12-01 10:00:00.123456 UTC\n',
      ...others,
    };
    return (await runClass(files)).scores[0]?.['submitted'];
  };
  expect(await submitted('submitted/ada/w3')).toBe('2026-12-01T10:00:00Z');
  expect(await submitted('Ada_1_assignsubmission_file/w3')).toBe('');
  expect(await submitted('ada')).toBe('');
  expect(await submitted('ada/w3', { 'ben/one.ts': 1 })).toBe('');
});

test.each([
  ['a stub in a comment', "const a = () => 20; // return notWritten('a');", 'ada=20'],
  ['one function of two', "const a = () => 20, b = () => notWritten('b');", 'ada=20'],
  ['only stubs', "const a = () => notWritten('a');", 'ada=5'],
])('a second attempt with %s', async (_, source, mark) => {
  expect(
    (await runClass({ [attempt('ada', '19-10-00-00')]: 5, [attempt('ada', '20-10-00-00')]: source })).marks,
  ).toEqual([mark]);
});

test.each([
  [
    'a German status',
    'Status\nAda,1,2026-12-21 12:00,"Abgegeben - Verlängertes Abgabeende bis: Dienstag, 22. Dezember 2026, 18:00"',
    10,
    /^$/,
  ],
  ["a week's extension", 'Extension\nAda,1,2026-12-27 12:00,1 week', 10, /^$/],
  [
    'a Spanish status',
    'Estado\nAda,1,2026-12-21 12:00,"Enviado - Plazo ampliado hasta: martes, 22 de diciembre de 2026, 18:00 - "',
    10,
    /^$/,
  ],
  ['a French due date', 'Date limite\nAda,1,2026-12-21 12:00,"mardi 22 décembre 2026, 18:00"', 10, /^$/],
  ['a Spanish cut-off date', 'Fecha límite\nAda,1,2026-12-21 12:00,2026-12-30', 9, /^$/],
  ['an unknown column with an earlier date', 'Enrolled\nAda,1,2026-12-21 12:00,2026-09-01', 9, /^$/],
  [
    "an unknown heading for a punctual student's extension",
    'Extra days\nAda,1,2026-12-19 12:00,2',
    10,
    /"Extra days" was ignored/,
  ],
  [
    "a punctual student's unreadable extension",
    'Extension\nAda,1,2026-12-19 12:00,yes',
    10,
    /extension of Ada \(1\) can't be read/,
  ],
  ['two times', 'Status\nAda,1,2026-12-19 12:00,\nAda,1,2026-12-21 12:00,', 9, /latest submission time/],
  [
    'two times in different zones',
    'Status\nAda,1,2026-12-20 17:00 UTC,\nAda,1,2026-12-20 12:00 -06:00,',
    9,
    /latest submission time/,
  ],
])('a roster with %s', async (_, rest, points, warning) => {
  const people = `Name,ID,Submission Time,${rest}`;
  const { marks, warnings } = await runClass({ 'ada/one.ts': 10 }, { people, due, latePenalty: '10' });
  expect([marks, warnings]).toEqual([[`Ada=${points}`], expect.stringMatching(warning)]);
});

test('going back to an earlier version after the deadline is late', async () => {
  const files = {
    [attempt('ada', '19-10-00-00')]: 10,
    [attempt('ada', '20-10-00-00')]: 5,
    [attempt('ada', '21-10-00-00')]: 10,
  };
  expect(await runClass(files, { due, latePenalty: '10' })).toMatchObject({
    marks: ['ada=9'],
    warnings: expect.stringMatching(/\(9 of 20 points\) counts, not .*\(10 of 20 points\)/) as string,
  });
});

test('a late day is a calendar day, also when the clocks go back', async () => {
  const people = 'Login,Submission Time\na,2026-10-25 18:00:00\nb,2026-10-25 18:00:01';
  const options = { people, due: '2026-10-24 18:00 Europe/Berlin', latePenalty: '10' };
  const { scores } = await runClass({ 'a/one.ts': 10, 'b/one.ts': 10 }, options);
  expect(scores.map(({ points }) => points)).toEqual(['9', '8']);
});

test("in nbgrader's layout, the time is that of the assignment with the file, in the deadline's zone", async () => {
  const files = {
    'submitted/ada/w3/one.ts': 10,
    'submitted/ada/w3/timestamp.txt': '2026-12-21 10:00:00.123456 CST',
    'submitted/ada/w4/essay.zip': 1,
    'submitted/ada/w4/timestamp.txt': 'damaged',
    'submitted/ada/w5/timestamp.txt': '2026-12-27 10:00:00.123456 CST',
  };
  const { marks } = await runClass(files, { due: '2026-12-20 18:00 America/Chicago', latePenalty: '10' });
  expect(marks).toEqual(['[ada]=9']);
});

test('a deadline without any submission time holds all marks, for one reason', async () => {
  const files = { 'ada/one.ts': 5, 'ben/one.ts': 6 };
  expect((await runClass(files, { due })).held).toMatch(/^ada, ben: .* --due can't be applied\.$/);
  for (const options of [
    { due: 'none', latePenalty: '10' },
    { due, latePenalty: '0' },
  ])
    expect((await runClass(files, options)).marks).toEqual(['[ada]=5', '[ben]=6']);
});

test("a team's extension counts for the folder of each member", async () => {
  const people =
    'Identifier,Full name,Group,Submission Time,Extension\nParticipant 1,Ada,Red,2026-12-21 12:00,1 day\nParticipant 2,Ben,Red,2026-12-21 12:00,';
  const files = { 'Red-Ada_1_assignsubmission_file/one.ts': 10, 'Red-Ben_2_assignsubmission_file/one.ts': 10 };
  expect((await runClass(files, { people, due, latePenalty: '10' })).marks).toEqual(['Ada=10', 'Ben=10']);
});

test("a folder that is added to nbgrader's is held, and the others keep their times", async () => {
  const student = (name: string): Files => ({
    [`${name}/w3/one.ts`]: 10,
    [`${name}/w3/timestamp.txt`]: '2026-12-21 10:00 UTC',
  });
  const { marks } = await runClass(
    { ...student('ada'), ...student('ben'), 'cem/one.ts': 10 },
    { due, latePenalty: '10' },
  );
  expect(marks).toEqual(['[ada]=9', '[ben]=9', '[cem]=']);
});

test('an extension follows a student whose name has changed', () => {
  const extensions = ['Ada King_8', 'Ben_9'].map((submission) => ({ submission, due }));
  const deadline = { due, zone: 'UTC', isZoneExplicit: false, latePenalty: null, extensions };
  const entrant = {
    id: 'Ada Byron_8',
    attempts: [],
    senders: [{ system: 'moodle' as const, name: 'Ada Byron', ids: ['8'] }],
  };
  expect(followRenames(deadline, [entrant]).extensions.map(({ submission }) => submission)).toEqual([
    'Ada Byron_8',
    'Ben_9',
  ]);
  const resubmitted = { id: 'submission_31', name: 'Ben Okri', attempts: [], senders: [] };
  const names = new Map([['Ben_9', 'Ben Okri']]);
  expect(followRenames(deadline, [resubmitted], names).extensions[1]?.submission).toBe('submission_31');
});
