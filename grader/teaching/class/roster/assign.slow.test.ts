import * as fc from 'fast-check';
import Papa from 'papaparse';
import { expect, test } from 'vitest';
import { sampleSize } from '../../../testing/sample.ts';
import { runClass, type Files } from '../../../testing/class/run-class.ts';

const moodle = (prefix: string) => `${prefix}_assignsubmission_file/one.ts`;
const worksheet = 'Identifier,Full name,Group\nParticipant 1,Ada,Red\nParticipant 2,Ben,Red\nParticipant 3,Cem,Blue';
const pair = 'submission_1:\n  :submitters:\n  - :name: Ada\n  - :name: Ben\n';

test.each<[string, string, Files, string, RegExp?]>([
  ['a total that looks like the id', 'Name,Total\nAda,1\nBen,85.50', { [moodle('Ada_8550')]: 5 }, 'Ada=5 Ben='],
  ["another's id", worksheet, { [moodle('Ada_2')]: 5 }, 'Ada= Ben= Cem= [Ada_2]=5', /2 is Ben \(2\), but `Ada` is Ada/],
  ["another's student number", 'Name,SID\nAda,1\nBen,2', { [moodle('Ada_2')]: 5 }, 'Ada=5 Ben=', /2 is an id of Ben/],
  ['a namesake who has left', worksheet, { [moodle('Ada_9')]: 5 }, 'Ada= Ben= Cem= [Ada_9]=5', /9 is nobody/],
  ['namesakes without ids', 'Name\nAda\nAda', { 'ada/one.ts': 5 }, 'Ada= Ada= [ada]=5', /fits several people/],
  ['a changed name', 'Student,ID,SIS Login ID\nKing,1,', { 'byron_1_9_one.ts': 5 }, 'King=5', /by id, although/],
  ['blind marking', worksheet, { [moodle('Participant_3')]: 5 }, 'Ada= Ben= Cem=5'],
  [
    'two submissions',
    'Name,Login\nAda,ak',
    { 'ada/one.ts': 5, 'ak/one.ts': 6 },
    'Ada= [ada]=5 [ak]=6',
    /Ada: Several submissions fit: ada, ak/,
  ],
  ['a first name', 'Name\nBob Ross', { 'bob-One.ts': 5 }, 'Bob Ross=5', /by a part of the name only/],
  [
    'a first name beside the full one',
    'Name\nBob Ross',
    { 'bob/one.ts': 5, 'Bob Ross/one.ts': 6 },
    'Bob Ross= [Bob Ross]=6 [bob]=5',
    /Bob Ross: Several submissions fit/,
  ],
  [
    'a login that ends like another',
    'Name\nann\nbo\ncy',
    { 'w-mary-ann/one.ts': 5, 'w-bo/one.ts': 6, 'w-cy/one.ts': 7 },
    '[w-mary-ann]=5 ann= bo=6 cy=7',
    /not on the roster/,
  ],
  [
    "an archive that can't be read",
    'Name\nAda\nBen',
    { 'ada.rar': 5, 'ben/one.ts': 6 },
    'Ada= Ben=6',
    /Ada: ada.rar is an archive/,
  ],
  ['a Gradescope pair', worksheet, { 'submission_1/one.ts': 5, 'submission_metadata.yml': pair }, 'Ada=5 Ben=5 Cem='],
  [
    'numbered teams',
    'Name,ID\nAda,1\nBen,2',
    { 'team-1/one.ts': 5, 'team-2/one.ts': 6 },
    'Ada= Ben= [team-1]=5 [team-2]=6',
    /not on the roster/,
  ],
  ['team numbers in a column', 'Name,ID,Project team\nAda,1,2\nBen,2,1', { 'team-1/one.ts': 5 }, 'Ada= Ben=5'],
  [
    'a team in two sections',
    'Name,Team,Section\nAda,Red,A\nBen,Red,B',
    { 'red/one.ts': 5 },
    'Ada=5 Ben=5',
    /sections A, B/,
  ],
  [
    'teams with one name in two sections',
    'Name,Team,Section\nAda,1,A\nBen,1,A\nCem,1,B\nDan,1,B',
    { 'team-1/one.ts': 5 },
    'Ada= Ben= Cem= Dan=',
    /each of the sections A, B/,
  ],
  [
    "a login that is another's name",
    'Name,Login\nMax,mx9\nBo,b',
    { 'w-max/one.ts': 5, 'w-b/one.ts': 6 },
    'Bo=6 Max=5',
    /Max .* end of its name only/,
  ],
  ['other accents', 'Name\nLê Hùng', { 'Lê Hưng/one.ts': 5 }, 'Lê Hùng= [Lê Hưng]=5', /other accents/],
  ['umlauts spelled out', 'Name\nJörg Müller', { 'Mueller_Joerg/one.ts': 5 }, 'Jörg Müller=5'],
  ['a name that Canvas left out', 'Student,ID,SIS Login ID\n李明,104,', { '_104_9_one.ts': 5 }, '李明=5'],
  ['a Brightspace date with the day first', 'Name\nAda', { '1-2 - Ada - 22 December 2026 1_00 PM/one.ts': 5 }, 'Ada=5'],
  ["a pair's folder", worksheet, { 'ada+cem/one.ts': 5 }, 'Ada=5 Ben= Cem=5'],
  ['a Moodle team member', worksheet, { [moodle('Red-Ada_1')]: 5 }, 'Ada=5 Ben=5 Cem='],
  ["a Moodle group id that is a participant's too", worksheet, { [moodle('Red_3')]: 5 }, 'Ada=5 Ben=5 Cem='],
  [
    'a Canvas group',
    'Student,ID,SIS Login ID,Group\nAda,1,,Red 1\nBen,2,,Red 1',
    { 'red1_2_9_one.ts': 5 },
    'Ada=5 Ben=5',
  ],
  ['GitHub teams', worksheet, { 'w3-red/one.ts': 5, 'w3-blue/one.ts': 6 }, 'Ada=5 Ben=5 Cem=6'],
  [
    'groups whose names differ only in separators or symbols',
    'Name,Team\nAda,Team 1-11\nBen,Team 11-1\nCem,C++\nDan,C#\nEve,c-#',
    { 'team 1-11/one.ts': 5, 'C#/one.ts': 6 },
    'Ada=5 Ben= Cem= Dan=6 Eve=6',
  ],
  [
    'a shortened name that fits two groups',
    'Name,Team\nAda,Team 1-11\nBen,Team 11-1',
    { 'team111/one.ts': 5 },
    'Ada= Ben= [team111]=5',
    /fits several groups[^]*Ada, Ben: It is unclear/,
  ],
  [
    "a shortened name that Canvas's id decides",
    'Student,ID,SIS Login ID,Group\nAda,1,,Team 1-11\nBen,2,,Team 11-1',
    { 'team111_2_9_one.ts': 5 },
    'Ada= Ben=5',
  ],
  [
    "underscores and numbers in Canvas's names",
    'Student,ID,SIS Login ID,Group\nAda,3,,Red\nBen,7,,Group_3\nCem,8,,',
    { 'group_3_LATE_7_91_one.ts': 5, 'cem_8_92_3_4_notes.txt': 1, 'cem_8_93_one.ts': 6 },
    'Ada= Ben=5 Cem=6',
  ],
  [
    "Moodle's spellings of group names",
    'Identifier,Full name,Group\nParticipant 1,Ada,R & D\nParticipant 2,Ben,Default group\nParticipant 3,Cem,🐙\nParticipant 4,Dan,None',
    { [moodle('R amp; D_7')]: 5, [moodle('Default group')]: 6, [moodle('🐙_8')]: 7, [moodle('None_9')]: 8 },
    'Ada=5 Ben=6 Cem=7 Dan=8',
  ],
  [
    "an unknown group's id that is a participant's, in a worksheet without names",
    'Identifier,Group\nParticipant 1,Red',
    { [moodle('Green_1')]: 5 },
    '[1]= [Green_1]=5',
    /It is unclear who handed in Green_1/,
  ],
  ['a row of totals', 'Name,Week 2\nAda,4\nTotal,4', { 'ada/one.ts': 5 }, 'Ada=5', /"Total", is not a student/],
  [
    'a name among other words',
    'Name\nAda King\nBen Ng\nCem Öz\nDee Roy',
    { 'w-20 - Ada King/one.ts': 5, 'w-19 - BenNg v2/one.ts': 6, 'Öz_Cem_hw3/one.ts': 7, 'one - Dee Roy.ts': 8 },
    'Ada King=5 Ben Ng=6 Cem Öz=7 Dee Roy=8',
    /Matched to Ben Ng by a full name among other words only/,
  ],
  [
    'two names among other words',
    'Name\nAda King\nBen Ng',
    { 'Ada King with Ben Ng v2/one.ts': 5 },
    'Ada King= Ben Ng= [Ada King with Ben Ng v2]=5',
    /fits several people/,
  ],
  ['one member of a group', worksheet, { 'ada/one.ts': 5 }, 'Ada=5 Ben= Cem='],
])('assigns marks with %s', async (_, people, files, expected, warning = /^$/) => {
  const { marks, warnings, held } = await runClass(files, { people });
  expect(marks.join(' ')).toBe(expected);
  expect(warnings + held).toMatch(warning);
});

test('with --teams, one member submits for the group', async () => {
  expect((await runClass({ 'ada/one.ts': 5 }, { people: worksheet, teams: true })).marks).toEqual([
    'Ada=5',
    'Ben=5',
    'Cem=',
  ]);
});

interface Student {
  readonly first: string;
  readonly last: string;
  readonly id: number;
  readonly login: string;
}

const systems: Record<string, (student: Student) => { cells: Record<string, string | number>; file: string }> = {
  canvas: ({ first, last, id, login }) => ({
    cells: { Student: `${last}, ${first}`, ID: id, 'SIS User ID': id + 1, 'SIS Login ID': login, 'W3 (7)': '' },
    file: `${(last + first).toLowerCase().replaceAll(/\P{L}/gu, '')}_${id}_${id + 2}_one.ts`,
  }),
  moodle: ({ first, last, id }) => ({
    cells: {
      Identifier: `Participant ${id}`,
      'Full name': `${first} ${last}`,
      'ID number': id + 1,
      Grade: '',
      'Maximum grade': 20,
    },
    file: moodle(`${first} ${last}_${id}`),
  }),
  gradescope: ({ first, last, id }) => ({
    cells: { 'First Name': first, 'Last Name': last, SID: id, Role: 'Student' },
    file: `submission_${id + 1}/one.ts`,
  }),
  github: ({ first, id, login }) => ({
    cells: { identifier: id, github_username: login, github_id: id + 1, name: id % 2 ? first : '' },
    file: `week-3-${login}/one.ts`,
  }),
  blackboard: ({ first, last, login }) => ({
    cells: { 'Last Name': last, 'First Name': first, Username: login.replaceAll('-', '_') },
    file: `Week_3_${login.replaceAll('-', '_')}_attempt_2026-12-20-10-00-00_one.ts`,
  }),
};

test.each(Object.entries(systems))("nobody is lost, doubled or given another's mark: %s", async (system, describe) => {
  // Few names make namesakes common. Some logins end like others, and extra columns hold other people's ids.
  const studentArbitrary = fc.record({
    first: fc.constantFrom('Wei', 'Li', 'Zoë', 'Mary-Ann'),
    last: fc.constantFrom('Li', 'Wei', 'O’Hara', 'de la Cruz'),
    part: fc.constantFrom('submits', 'submits', 'absent', 'unlisted'),
    place: fc.nat(),
    lineEnd: fc.constantFrom('\n', '\r\n'),
  });
  const property = fc.property(
    fc.array(studentArbitrary, { minLength: 3, maxLength: 12 }),
    fc.array(fc.nat(), { minLength: 10, maxLength: 10 }),
    fc.constantFrom(',', ';', '\t'),
    async (draws, columnOrder, delimiter) => {
      const students = draws.map((draw, i) => {
        const student = {
          ...draw,
          id: 100 + i,
          login: i % 3 === 2 ? `x-u${i - 1}` : `u${i}`,
          part: i < 2 ? 'submits' : draw.part,
        };
        return { ...student, ...describe(student), points: i + 1, email: `m${i}@example.edu` };
      });
      const listed = students.filter(({ part }) => part !== 'unlisted').sort((a, b) => a.place - b.place);
      const rows = listed.map(({ cells, email, id, points }) =>
        Object.entries({ ...cells, Email: email, Total: id + 1, Tutor: 'Wei Li', Reviewer: `u${points}` })
          .map(([heading, cell], i) => ({ heading, cell, place: columnOrder[i] ?? 0 }))
          .sort((a, b) => a.place - b.place),
      );
      const header = rows[0]?.map(({ heading }) => heading) ?? [];
      const maxima =
        system === 'canvas' ? [header.map((one) => ({ Student: 'Points Possible', 'W3 (7)': 20 })[one] ?? '')] : [];
      const people = [header, ...maxima, ...rows.map((row) => row.map(({ cell }) => cell))]
        .map((row, i) => Papa.unparse([row], { delimiter }) + (listed[i]?.lineEnd ?? '\n'))
        .join('');
      const senders = students.filter(({ part }) => part !== 'absent');
      const metadata = senders.map(
        ({ id, first, last }) =>
          `submission_${id + 1}:\n  :submitters:\n  - :name: ${first} ${last}\n    :sid: '${id}'\n`,
      );
      const files = {
        ...Object.fromEntries(senders.map(({ file, points }) => [file, points])),
        ...(system === 'gradescope' && { 'submission_metadata.yml': metadata.join('') }),
      };

      const { scores, gradebook } = await runClass(files, { people });
      const expected = ({ part, email, points }: (typeof students)[number]) =>
        `${part === 'unlisted' ? '' : email}=${part === 'absent' ? '' : points}`;
      expect(scores.map(({ email, points }) => `${email}=${points}`).sort()).toEqual(students.map(expected).sort());
      const filled = Papa.parse<Record<string, string>>(gradebook?.csv ?? '', { header: true, skipEmptyLines: true });
      const uploaded = filled.data.filter((row) => row['Student'] !== 'Points Possible');
      expect(
        uploaded.map((row) => `${row['ID'] ?? row['Identifier']?.split(' ')[1]}=${row['Grade'] ?? row['W3 (7)']}`),
      ).toEqual(
        ['canvas', 'moodle'].includes(system)
          ? listed.filter(({ part }) => part === 'submits').map(({ id, points }) => `${id}=${points}`)
          : [],
      );
    },
  );
  await fc.assert(property, { seed: 7341, numRuns: sampleSize(60) });
});

test.each(['#N/A', 'solo', 'Not in a group', 'none'])('students with %s as their team share no mark', async (cell) => {
  const { marks } = await runClass({ 'ada/one.ts': 5 }, { people: `Name,Team\nAda,${cell}\nBen,${cell}`, teams: true });
  expect(marks).toEqual(['Ada=5', 'Ben=']);
});
