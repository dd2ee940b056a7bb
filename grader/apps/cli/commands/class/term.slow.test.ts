import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { expect, test, vi } from 'vitest';
import { readOutputFiles, readScores } from '../../../../testing/class/fake-class.ts';
import { scratchFolder } from '../../../../testing/scratch.ts';
import { emptyWorkbook } from '../../../../testing/workbook.ts';
import { gradeIn } from '../../../../testing/cli/grade-in.ts';

const book = emptyWorkbook();
const { grade } = gradeIn(book);
for (const name of ['one', 'two', 'three']) await grade('dev', 'new', name);

/** Canvas's download of one file. */
function download(name: string, ending = '') {
  const folder = scratchFolder();
  const id = readdirSync(join(book.root, 'solutions')).find((one) => one.endsWith(name)) ?? '';
  const code = readFileSync(join(book.root, 'solutions', id, `${name}.ts`), 'utf8');
  writeFileSync(join(folder, `kingada_41000_900_${name}.ts`), code + ending);
  return folder;
}

const roster = join(scratchFolder(), 'class.csv');
writeFileSync(
  roster,
  'Student,ID,SIS Login ID,Section,Week 1 (501),Week 2 (502)\nPoints Possible,,,,10,10\n"King, Ada",41000,ada,A,,\n',
);
const firstWeek = ['--tasks', '21', '--seeds', '1', '--people', roster, '--column', 'Week 1', '--due', '2026-12-13'];
const gradeClass = (folder: string, out: string, ...args: string[]) =>
  grade('class', folder, '--out', out, '--unsafe', ...args);

test('a used folder takes corrections, but no other assignment', async () => {
  const [first, second, out] = [download('one'), download('two'), scratchFolder()];
  expect((await gradeClass(first, out, ...firstWeek)).code).toBe(0);
  const before = readOutputFiles(out);
  for (const [into = '', ...args] of [
    [out, '--tasks', '22'],
    [out, '--tasks', '21,22', '--due', '2026-12-20'],
    [out, '--tasks', '21', '--due', '2026-12-20', '--column', 'Week 2'],
    [scratchFolder(), '--tasks', '22', '--settings', out],
  ]) {
    const { code, err } = await gradeClass(second, into, ...args);
    expect([args, code, err]).toEqual([args, 2, expect.stringMatching(/another\sassignment/)]);
  }
  expect(readOutputFiles(out)).toEqual(before);
  expect((await gradeClass(first, out, '--tasks', '21', '--due', '2026-12-20')).code).toBe(0);
  expect((await gradeClass(first, out, '--tasks', '21,22', '--due', '2026-12-20 18:00')).code).toBe(0);
});

test('a mark that the sandbox may have lowered is held, until the instructor sets it', async () => {
  const [folder, out] = [download('one', "\nBuffer.from('x');"), scratchFolder()];
  const markAfter = async (...args: string[]) => {
    expect(await gradeClass(folder, out, ...args)).toMatchObject({ code: 0 });
    return readScores(out).map((row) => row['gradebook mark'] || row['decision']);
  };
  expect(await markAfter(...firstWeek)).toEqual(['held']);
  expect(readScores(out)[0]?.['graded by']).toContain(`Node.js ${Number.parseInt(process.versions.node)}`);
  expect(await markAfter('--only', 'ada', '--mark', '9.5', '--reason', 'It passes at home.')).toEqual(['9.5']);
  expect(await markAfter(...firstWeek)).toEqual(['9.5']);
  const feedback = Object.values(unzipSync(readFileSync(join(out, 'upload/feedback.zip')))).map((file) =>
    strFromU8(file),
  );
  expect(feedback.join()).toMatch(/9\.5 of 10\. Reason: It passes at home\.[^]*\n```.*\ntask-21 .* 0 of 20 points/);
  expect(await markAfter('--only', 'ada', '--mark', 'none')).toEqual(['held']);
});

test('a rerun keeps the tasks, and with them the gradebook', async () => {
  const [folder, out] = [download('one'), scratchFolder()];
  await gradeClass(folder, out, ...firstWeek);
  const before = readOutputFiles(out);
  expect(before).toHaveProperty(['upload/gradebook.csv']);
  expect((await gradeClass(folder, out)).code).toBe(0);
  expect(readOutputFiles(out)).toEqual(before);
});

test('a class without --tasks keeps its scale when the workbook gains a task', async () => {
  const [folder, out, people] = [download('one'), scratchFolder(), join(scratchFolder(), 'class.csv')];
  writeFileSync(people, readFileSync(roster, 'utf8').replace('10,10', '20,20'));
  await gradeClass(folder, out, '--seeds', '1', '--people', people, '--column', 'Week 1');
  await grade('dev', 'new', 'four');
  expect((await gradeClass(folder, out)).code).toBe(0);
  expect(readScores(out)).toMatchObject([{ 'gradebook mark': '20' }]);
});

test('a manual mark settles a grader error, also in reruns and merges, and without a sandbox', async () => {
  book.write('tasks/task-23-three/hidden/unit.test.ts', "throw new Error('A broken suite.');");
  const [folder, out, merged] = [download('three'), scratchFolder(), scratchFolder()];
  const outcomeOf = ({ code }: { code: number | null }, results = out) => [
    code,
    readScores(results)[0]?.['gradebook mark'],
  ];
  const mark = ['--only', 'ada', '--mark', '8', '--reason', 'Read by hand.'];
  expect(outcomeOf(await gradeClass(folder, out, ...firstWeek.with(1, '23')))).toEqual([3, '']);
  expect(outcomeOf(await gradeClass(folder, out, ...mark))).toEqual([0, '8']);
  expect(outcomeOf(await gradeClass(folder, out))).toEqual([0, '8']);
  expect(outcomeOf(await grade('class', 'merge', out, '--out', merged), merged)).toEqual([0, '8']);
  expect(readOutputFiles(merged)['students/kingada_41000/report.html']).toContain('set your mark to 8 of 10');
  expect(outcomeOf(await gradeClass(folder, out, '--only', 'ada', '--mark', 'none'))).toEqual([3, '']);
  vi.stubEnv('PATH', scratchFolder());
  expect(outcomeOf(await grade('class', folder, '--out', out, ...mark))).toEqual([0, '8']);
});
