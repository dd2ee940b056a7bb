import { expect, test } from 'vitest';
import { readOutputFiles } from './testing/fake-class.ts';
import { runClass, type Files } from './testing/run-class.ts';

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
    'Your mark is 27.5 points: 35 before the late penalty.',
  );
});

test('an extension is a date or a duration, and never shortens the deadline', async () => {
  const files = Object.fromEntries(['a', 'b', 'c', 'd'].map((login) => [attempt(login, '22-17-00-00'), 10]));
  const people = 'Login,Extension (days)\na,2026-12-22\nb,2\nc,+24h\nd,2026-12-01';
  const { scores, warnings } = await runClass(files, { due, people, latePenalty: '10' });
  expect(scores.map(({ points }) => points)).toEqual(['10', '10', '9', '8']);
  expect(warnings).toMatch(/^Roster row 5, d: a date before/);
  for (const cell of ['2', 'yes', '01/02/2027'])
    await expect(runClass(files, { due, people: `Login,Extension\na,${cell}` })).rejects.toThrow(
      'Roster row 2, a: an extension is',
    );
});

test('Moodle’s worksheet gives times and extensions', async () => {
  const files = { 'Ada_1_assignsubmission_file/one.ts': 10, 'Ben_2_assignsubmission_file/one.ts': 10 };
  const people = [
    'Identifier;Full name;Status;Last modified (submission)',
    'Participant 1;Ada;Submitted for grading;Monday, 21 December 2026, 9:00 AM',
    'Participant 2;Ben;Submitted for grading - Extension granted until: Tuesday, 22 December 2026, 6:00 PM;Monday, 21 December 2026, 9:00 AM',
  ].join('\n');
  expect((await runClass(files, { due, people })).marks).toEqual(['Ada=', 'Ben=10']);
  await expect(runClass(files, { due, people: people.replace('Monday', 'maandag') })).rejects.toThrow('Roster row 2');
});

test('timestamp.txt counts only in nbgrader’s layout', async () => {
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
  ['a stub in a comment', "const a = () => 1; // return notWritten('a');", 'ada=20'],
  ['one function of two', "const a = () => 1, b = () => notWritten('b');", 'ada=20'],
  ['only stubs', "const a = () => notWritten('a');", 'ada=5'],
])('a second attempt with %s', async (_, source, mark) => {
  expect((await runClass({ 'ada_1_8_one.ts': 5, 'ada_1_9_one.ts': source })).marks).toEqual([mark]);
});

test.each([
  [
    'a German status',
    'Status\nAda,1,2026-12-21 12:00,"Abgegeben - Verlängertes Abgabeende bis: Dienstag, 22. Dezember 2026, 18:00"',
    10,
    /^$/,
  ],
  ['a week’s extension', 'Extension\nAda,1,2026-12-27 12:00,1 week', 10, /^$/],
  ['an unknown heading for extensions', 'Extra days\nAda,1,2026-12-21 12:00,2', 9, /"Extra days" was ignored/],
  ['no time', 'Status\nAda,1,-,No submission', 10, /no submission time/],
  ['two times', 'Status\nAda,1,2026-12-19 12:00,\nAda,1,2026-12-21 12:00,', 9, /latest submission time/],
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
  expect((await runClass(files, { due, latePenalty: '10' })).marks).toEqual(['ada=9']);
});

test.each(['#VALUE!', '#N/A', '?'])('rejects %s as an extension', async (cell) => {
  const people = `Name,Extension\nAda,${cell}`;
  await expect(runClass({ 'ada/one.ts': 5 }, { people, due })).rejects.toThrow('Roster row 2, Ada');
});
