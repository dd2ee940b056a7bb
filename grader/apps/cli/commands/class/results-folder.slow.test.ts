import { execFileSync } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import Papa from 'papaparse';
import { expect, test, vi } from 'vitest';
import { readOutputFiles, readScores } from '../../../../testing/class/fake-class.ts';
import { scratchFolder } from '../../../../testing/scratch.ts';
import { emptyWorkbook } from '../../../../testing/workbook.ts';
import { gradeIn } from '../../../../testing/cli/grade-in.ts';

const book = emptyWorkbook();
const { grade, spawnGrade } = gradeIn(book);
for (const name of ['one', 'two']) await grade('dev', 'new', name);
const solution = readFileSync(join(book.root, 'solutions/task-21-one/one.ts'), 'utf8');

function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = scratchFolder();
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}

const rosterWith = (text: string) => join(folderWith({ 'class.csv': text }), 'class.csv');
const gradeClass = (folder: string, out: string, ...args: string[]) =>
  grade('class', folder, '--out', out, '--unsafe', '--seeds', '1', ...args);
const pointsIn = (out: string) =>
  readScores(out)
    .map(({ submission, points }) => `${submission}=${points}`)
    .sort();
const plain = folderWith({ 'ada/one.ts': solution, 'ben/one.ts': solution, 'cem/one.ts': solution });

test('commands that run at once all keep their marks', async () => {
  const out = scratchFolder();
  await gradeClass(plain, out, '--tasks', '21');
  const runs = ['ada', 'ben', 'cem'].map((name, i) =>
    spawnGrade('class', plain, '--out', out, '--unsafe', '--only', name, '--mark', `${i}`, '--reason', 'Agreed.'),
  );
  expect((await Promise.all(runs)).map(({ code }) => code)).toEqual([0, 0, 0]);
  expect(pointsIn(out)).toEqual(['ada=0', 'ben=1', 'cem=2']);
});

test('git ignores the results, and a refused run leaves no folder', async () => {
  const repository = scratchFolder();
  const out = join(repository, 'results');
  expect([(await gradeClass(plain, out, '--due', 'soon')).code, existsSync(out)]).toEqual([2, false]);
  expect((await gradeClass(plain, out, '--tasks', '21')).code).toBe(0);
  execFileSync('git', ['init', '--quiet'], { cwd: repository });
  expect(execFileSync('git', ['status', '--porcelain'], { cwd: repository, encoding: 'utf8' })).toBe('');
});

/** Each returns a download for the week, in which the first task's file is always the same. */
const layouts: Readonly<Record<string, (week: number) => Readonly<Record<string, string>>>> = {
  "Canvas's attachments": (week) => ({ [`ada_1_${week}1_one.ts`]: solution, [`ben_2_${week}2_one.ts`]: solution }),
  "Moodle's participants": (week) => ({
    [`Ada_${week}1_assignsubmission_file/one.ts`]: solution,
    [`Ben_${week}2_assignsubmission_file/one.ts`]: solution,
  }),
  "Blackboard's times": (week) => ({
    [`W${week}_ada_attempt_2026-12-0${week}-12-00-00_one.ts`]: solution,
    [`W${week}_ben_attempt_2026-12-0${week}-13-00-00_one.ts`]: solution,
  }),
  "another task's file": (week) => ({
    'ada/one.ts': solution,
    'ada/two.ts': `// Week ${week}.`,
    'ben/one.ts': solution,
  }),
};

test.each(Object.entries(layouts))("next week's download is recognized by %s", async (_, layout) => {
  const [out, next] = [scratchFolder(), folderWith(layout(2))];
  await gradeClass(folderWith(layout(1)), out, '--tasks', '21', '--due', '2026-12-13', '--late-penalty', '0');
  const before = readOutputFiles(out);
  for (const args of [[], ['--due', '2026-12-20'], ['--tasks', '21', '--due', '2026-12-20'], ['--tasks', '21,22']]) {
    const { code, err } = await gradeClass(next, out, ...args);
    expect([args, code, err]).toEqual([args, 2, expect.stringMatching(/another\sassignment/)]);
  }
  expect(readOutputFiles(out)).toEqual(before);
  expect((await gradeClass(folderWith(layout(1)), out, '--due', '2026-12-20')).code).toBe(0);
  expect((await gradeClass(next, out, '--tasks', '21')).code).toBe(0);
});

test('late files, corrected code and renamed folders are no other assignment', async () => {
  const out = scratchFolder();
  await gradeClass(plain, out, '--tasks', '21');
  const corrected = `${solution}\n// Corrected.`;
  const next = folderWith({
    'ada/one.ts': corrected,
    'ben2/one.ts': solution,
    'cem2/one.ts': solution,
    'dan/one.ts': solution,
  });
  expect((await gradeClass(next, out)).code).toBe(0);
});

const timed = ['--tasks', '21', '--seed', '1', '--due', '2026-12-20 18:00 UTC', '--late-penalty', '10%'];

test('an extension survives a new roster and shards, but reaches no other assignment', async () => {
  const [out, folder] = [scratchFolder(), folderWith({ 'ada/one.ts': solution })];
  await gradeClass(
    folder,
    out,
    ...timed,
    '--people',
    rosterWith('Login,Submission Time,Extension\nada,2026-12-22 12:00,2 days'),
  );
  const fresh = ['--people', rosterWith('Login,Submission Time\nada,2026-12-22 12:00')];
  const [unaware, aware] = [scratchFolder(), scratchFolder()];
  await gradeClass(folder, unaware, ...timed, ...fresh, '--shard', '1/1');
  expect((await grade('class', 'merge', unaware, '--out', out)).err).toMatch(/the\sextension\sof\sada/);
  await gradeClass(folder, aware, '--settings', out, ...fresh, '--shard', '1/1');
  expect([(await grade('class', 'merge', aware, '--out', out)).code, pointsIn(out)]).toEqual([0, ['ada=20']]);
  expect((await gradeClass(folder, out, ...fresh)).err).toMatch(/kept\sfrom\san\searlier\sroster\sfor\sada/);
  expect(pointsIn(out)).toEqual(['ada=20']);
  expect((await gradeClass(folder, out, '--people', 'none')).err).toMatch(/the\sextension\sof\sada/);
  expect((await gradeClass(folder, scratchFolder(), '--settings', out, '--tasks', '22', ...fresh)).code).toBe(2);
});

test("a container's zone doesn't decide whether a time with a zone is late", async () => {
  vi.stubEnv('TZ', 'UTC');
  const [out, folder] = [scratchFolder(), folderWith({ 'ada/one.ts': solution })];
  const people = ['--people', rosterWith('Login,Submission Time\nada,2026-12-20 22:00 -08:00')];
  const run = (due: string) =>
    spawnGrade('class', folder, '--out', out, '--unsafe', '--tasks', '21', '--seeds', '1', ...people, '--due', due);
  expect(await run('2026-12-20')).toMatchObject({ code: 2, err: expect.stringContaining('no time zone') as string });
  expect([(await run('2026-12-20 America/Los_Angeles')).code, pointsIn(out)]).toEqual([0, ['ada=20']]);
});

test('--accept-time accepts one edit, and no later one', async () => {
  const out = scratchFolder();
  const people = ['--people', rosterWith('Login,Submission Time\nada,2026-12-22 12:00')];
  const pointsAfter = async (ending: string, ...args: string[]) => {
    await gradeClass(folderWith({ 'ada/one.ts': solution + ending }), out, ...args);
    return pointsIn(out).join();
  };
  expect(await pointsAfter('', ...timed, ...people)).toBe('ada=16');
  expect(await pointsAfter('// Edited.')).toBe('ada=');
  expect(await pointsAfter('// Edited.', '--only', 'ada', '--accept-time')).toBe('ada=16');
  expect(await pointsAfter('// Edited.')).toBe('ada=16');
  expect(await pointsAfter('// Handed in again.')).toBe('ada=');
});

test('a Moodle team shares an extension from --only, and can be named for a mark', async () => {
  const members = ['Red-Ada_1', 'Red-Ben_2', 'Blue-Cem_3'];
  const folder = folderWith(Object.fromEntries(members.map((id) => [`${id}_assignsubmission_file/one.ts`, solution])));
  const rows = members.map((id) => id.replace(/(\w+)-(\w+)_(\d)/, 'Participant $3,$2,$1,,20,2026-12-22 12:00'));
  const [out, header] = [scratchFolder(), 'Identifier,Full name,Group,Grade,Maximum grade,Last modified (submission)'];
  await gradeClass(folder, out, ...timed, '--people', rosterWith([header, ...rows].join('\n')));
  await gradeClass(folder, out, '--only', 'Ada', '--due', '2026-12-23');
  expect(pointsIn(out)).toEqual(['Blue-Cem_3=16', 'Red-Ada_1=20', 'Red-Ben_2=20']);
  expect((await gradeClass(folder, out, '--due', 'none')).err).toMatch(/the\sextension\sof\sRed-Ada_1/);
  await gradeClass(folder, out, '--only', 'red', '--mark', '9', '--reason', 'Agreed.');
  await gradeClass(folder, out, '--only', 'Ben', '--mark', '7', '--reason', 'Agreed.');
  expect(pointsIn(out)).toEqual(['Blue-Cem_3=16', 'Red-Ada_1=9', 'Red-Ben_2=7']);
});

test('an edited roster is not silently ignored', async () => {
  const [out, folder] = [scratchFolder(), folderWith({ 'ada/one.ts': solution })];
  const roster = rosterWith('Login,Submission Time,Extension\nada,2026-12-22 12:00,');
  await gradeClass(folder, out, ...timed, '--people', roster);
  expect([(await gradeClass(folder, out)).code, pointsIn(out)]).toEqual([0, ['ada=16']]);
  appendFileSync(roster, '2 days');
  expect(await gradeClass(folder, out)).toMatchObject({
    code: 2,
    err: expect.stringMatching(/add\s--people/) as string,
  });
  expect([(await gradeClass(folder, out, '--people', roster)).code, pointsIn(out)]).toEqual([0, ['ada=20']]);
  rmSync(roster);
  expect([(await gradeClass(folder, out)).code, pointsIn(out)]).toEqual([0, ['ada=20']]);
});

test("every format has the student's mark, and none is written while it is held", async () => {
  const out = scratchFolder();
  const rosterFor = (time: string) =>
    rosterWith(`Login,Submission Time\nada,2026-12-20 12:00\nben,2026-12-22 12:00\ncem,${time}`);
  const formats = 'gradescope,prairielearn,github-classroom,json,csv,junit';
  await gradeClass(plain, out, ...timed, '--people', rosterFor('soon'), '--format', formats);
  await gradeClass(plain, out, '--only', 'ada', '--mark', '3.5', '--reason', 'Agreed.');
  const sum = (numbers: readonly unknown[]) => numbers.reduce<number>((total, one) => total + Number(one), 0);
  const marksOf = (id: string) => {
    const files = readOutputFiles(join(out, 'students', id));
    const json = (name: string) => JSON.parse(files[name] ?? '') as { score: number; points: number };
    const classroom = JSON.parse(Buffer.from(files['github-classroom.txt'] ?? '', 'base64').toString()) as {
      tests: { score: number }[];
    };
    return [
      json('gradescope.json').score,
      20 * json('prairielearn.json').score,
      json('json.json').points,
      sum(classroom.tests.map(({ score }) => score)),
      sum(
        Papa.parse<{ points: string }>(files['csv.csv'] ?? '', { header: true, skipEmptyLines: true }).data.map(
          ({ points }) => points,
        ),
      ),
      sum([...(files['junit.xml'] ?? '').matchAll(/name="points" value="(.*?)"/g)].map(([, points]) => points)),
    ];
  };
  expect([marksOf('ada'), marksOf('ben')]).toEqual([Array(6).fill(3.5), Array(6).fill(16)]);
  expect(Object.keys(readOutputFiles(join(out, 'students/cem')))).toEqual(['report.html']);
  await gradeClass(plain, out, '--people', rosterFor('2026-12-21 12:00'));
  expect(marksOf('cem')).toEqual(Array(6).fill(18));
});
