import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { readOutputFiles } from '../../../testing/class/fake-class.ts';
import { runClass } from '../../../testing/class/run-class.ts';
import { zipOf } from '../../../testing/class/zip.ts';

const uploads = (out: string) =>
  Object.entries(unzipSync(readFileSync(join(out, 'upload/feedback.zip')))).map(([name, bytes]) => [
    name,
    /Feedback for ([^<\n]*)/.exec(strFromU8(bytes))?.[1],
  ]);

const canvas = [
  'Student,ID,SIS User ID,SIS Login ID,Section,Week 2 (76),Week 3 (77),Current Score,Extension',
  '    Points Possible,,,,,20.00,50.00,(read only),',
  '"King, Ada",1,001,ada,A,9.00,1.00,45.00,2 days',
  '"Okri, Ben",2,002,ben,A,,EX,,',
  '=1+1,3,003,cem,A,,7.00,,',
].join('\n');
const canvasFiles = { 'kingada_1_8_one.ts': 15, 'kingada_LATE_1_91_one-1.ts': 15, 'okriben_2_92_one.ts': 20 };

test('a Canvas upload has scaled marks, and leaves out other columns and excused and absent students', async () => {
  const { out, gradebook, scores } = await runClass(canvasFiles, { people: canvas, column: 'week 3' });
  expect(readOutputFiles(out)['upload/gradebook.csv']?.split('\r\n')).toEqual([
    'Student,ID,SIS User ID,SIS Login ID,Section,Week 3 (77)',
    '"    Points Possible",,,,,50.00',
    '"King, Ada",1,001,ada,A,37.5',
    '',
  ]);
  expect(gradebook?.summary).toContain(
    'scaled from 20 to 50 points, 2 students left unchanged. It replaces the marks of Ada King (1.00 → 37.5).',
  );
  expect(scores[0]).toMatchObject({ lateness: 'late', group: 'A', 'gradebook mark': '37.5', 'previous mark': '1.00' });
  const reports = readOutputFiles(join(out, 'students'));
  expect(reports['kingada_1/report.html']).toContain(
    'Your mark is 37.5 of 50. The tests gave 15 of 20 points, which is 37.5 of 50 in the gradebook.',
  );
  expect(reports['okriben_2/report.html']).toContain('was not entered in the gradebook');
  expect(uploads(out)).toEqual([
    ['kingada_1_91_feedback.md', 'Ada King'],
    ['okriben_2_92_feedback.md', 'Ben Okri'],
  ]);
});

test('neither the assignment nor the scale is guessed, and an earlier gradebook is removed', async () => {
  const { out } = await runClass(canvasFiles, { people: canvas, column: '77' });
  const summary = async (options: object) =>
    (await runClass(canvasFiles, { people: canvas, out, ...options })).gradebook?.summary;
  expect(await summary({})).toContain('Choose the assignment with --column: "Week 2 (76)", "Week 3 (77)".');
  expect(readdirSync(join(out, 'upload'))).toEqual(['feedback.zip']);
  expect(await summary({ column: '77', bothTasks: true })).toContain("Name the assignment's tasks with --tasks");
  await expect(summary({ column: 'Week 4' })).rejects.toThrow('fits no column');
});

test.each(['=1+1', '+ SUM(1;2)', '-2+3'])('the name %s is escaped in the upload and the scores', async (name) => {
  const people = canvas.replace('=1+1', name);
  const { gradebook, scores } = await runClass({ 'cem/one.ts': 20 }, { people, column: '77' });
  expect(gradebook?.csv).toContain(`"'${name}",3,003,cem,A,50`);
  expect(scores.find(({ login }) => login === 'cem')).toMatchObject({ name: `'${name}` });
});

test("Canvas's feedback is attached to the graded file, and is a zip for a zip", async () => {
  const { out } = await runClass({
    'ada_1_8_one.ts': 5,
    'ada_1_9_notes.txt': 1,
    'ben_2_10_work.zip': zipOf([{ name: 'one.ts', text: 'x' }]),
    'cem_3_11_essay.pdf': 1,
  });
  const files = unzipSync(readFileSync(join(out, 'upload/feedback.zip')));
  expect(Object.keys(files)).toEqual(['ada_1_8_feedback.md', 'ben_2_10_feedback.zip']);
  expect(Object.keys(unzipSync(files['ben_2_10_feedback.zip'] ?? new Uint8Array()))).toEqual(['report.html']);
});

test('a Moodle upload has only the columns that its importer needs, and the name', async () => {
  const people =
    'ID,Vollständiger Name,Bewertung,Bestwertung,Zuletzt geändert (Bewertung),Feedback als Kommentar\nTeilnehmer/in4,Cem Öz,,"10,00",-,- gut (fast)';
  const { out, gradebook } = await runClass({ 'Cem Öz_4_assignsubmission_file/one.ts': 15 }, { people });
  expect(gradebook?.csv).toBe(
    'ID,Vollständiger Name,Bewertung,Zuletzt geändert (Bewertung)\r\nTeilnehmer/in4,Cem Öz,"7,5",-\r\n',
  );
  expect(uploads(out)).toEqual([['Cem Öz_4_assignsubmission_file_feedback.html', 'Cem Öz']]);
});

test('no report is left over from an earlier run', async () => {
  const first = { 'ada/one.ts': 20, 'ben/one.ts': 20, 'cem/one.ts': 20, 'dan/one.ts': 20 };
  const { out } = await runClass(first, { format: 'markdown,gradescope' });
  writeFileSync(join(out, 'students/dan/mine.txt'), '');
  await runClass({ 'ada/essay.pdf': 20, 'ben/one.ts': 3, 'cem/one.ts': 'spoils the judge' }, { out });
  const { 'ben/gradescope.json': ben = '', ...files } = readOutputFiles(join(out, 'students'));
  expect(Object.keys(files)).toEqual([
    'ada/markdown.md',
    'ada/report.html',
    'ben/markdown.md',
    'ben/report.html',
    'dan/mine.txt',
  ]);
  expect(JSON.parse(ben)).toMatchObject({ score: 3 });
  for (const file of ['ada/markdown.md', 'ada/report.html']) {
    expect(files[file]).toMatch(/Feedback for ada[^]*Not graded: .*essay/);
    expect(files[file]).not.toMatch(/\d of \d+ points/);
  }
});

test('identical files are graded once, and equal code is listed for the instructor only', async () => {
  const starter = "const a = () => notWritten('a');";
  const files = {
    'ada/task-01-one/one.ts': 'a + b',
    'ada/task-01-one/diary.txt': 1,
    'ben/one.ts': 'a + b',
    'cem/one.ts': 'a+b; // mine',
    'dan/one.ts': 'a - b',
    'eve/one.ts': starter,
    'fay/one.ts': starter,
  };
  const { gradedSources, scores, out } = await runClass(files);
  expect(gradedSources.sort()).toEqual(['a + b', 'a - b', 'a+b; // mine', starter]);
  const same = 'task-01: as 2 other submissions (set 1)';
  expect(scores.map((row) => row['same code'])).toEqual([same, same, same, '', '', '']);
  expect((await runClass({ ...files, 'abe/one.ts': 'a + b' }, { out })).gradedSources).toEqual([]);
  const reports = readOutputFiles(join(out, 'students'));
  expect(reports['ada/report.html']).toContain('diary.txt');
  for (const id of ['abe', 'ben']) expect(reports[`${id}/report.html`]).not.toMatch(/diary|\bada\b|other submission/);
});

test('earlier marks that stay in the gradebook are named', async () => {
  const people =
    'Identifier,Full name,Grade,Maximum grade,Grade can be changed\nParticipant 1, Ada, 3, 20, No\nParticipant 2,Ben,4,20,Yes';
  const { gradebook } = await runClass({ 'ada/one.ts': 10 }, { people });
  expect(gradebook?.csv).toBeNull();
  expect(gradebook?.summary).toContain('An earlier mark remains for Ada, Ben.');
});

test('a remark says which file was graded, unless that is obvious', async () => {
  const { scores } = await runClass({
    'ada/tasks/task-01-one/one.ts': 7,
    'ben/one.ts': 7,
    'cem/final.ts': 7,
    'dan/tasks/task-01-one/one.ts': 7,
    'dan/old.ts': 1,
  });
  expect(scores.map(({ remark }) => remark)).toEqual([
    '',
    '',
    'task-01: final.ts was graded.',
    'task-01: tasks/task-01-one/one.ts (7 of 20 points) counts; there is also old.ts (1 of 20 points).',
  ]);
});

test('a punctual Canvas file that counts gets no remark about its time', async () => {
  const { out, scores, warnings } = await runClass(
    { 'ada_1_8_one.ts': 19, 'ada_LATE_1_9_one-1.ts': 20 },
    {
      people: 'Name,ID,Submission Time\nAda,1,2026-12-23 12:00',
      due: '2026-12-20',
      latePenalty: '10',
      takesBest: true,
    },
  );
  expect([scores, warnings]).toMatchObject([[{ points: '19', lateness: '' }], '']);
  expect(readOutputFiles(out)['students/ada_1/report.html']).not.toContain('time is unknown');
});

test("Canvas's row of maxima is found with a no-break space", async () => {
  const people = canvas.replace('Points Possible', 'Points\u00A0Possible');
  expect((await runClass({ 'cem/one.ts': 20 }, { people, column: '77' })).gradebook?.csv).toContain('cem,A,50');
});
