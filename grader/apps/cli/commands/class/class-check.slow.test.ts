import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { readOutputFiles, readScores } from '../../../../testing/class/fake-class.ts';
import { copyTask } from '../../../../testing/copy-task.ts';
import { scratchFolder } from '../../../../testing/scratch.ts';
import { emptyWorkbook } from '../../../../testing/workbook.ts';
import { gradeIn } from '../../../../testing/cli/grade-in.ts';

const book = emptyWorkbook();
const { grade } = gradeIn(book);
await grade('dev', 'new', 'one');
copyTask(book, 'task-03-commitment', /^finds the highest/);
const HIDDEN = 'tasks/task-21-one/hidden';
const solution = readFileSync(join(book.root, 'solutions/task-21-one/one.ts'), 'utf8');
const faulty = solution.replace('Math.floor(servers.length / 2) + 1', 'servers.length');
const runLog = join(scratchFolder(), 'runs');

/** Adds a course's own test, which logs each time that it runs. The majority of nine is 5. */
function addTest(majority: number, prelude = '') {
  book.write(`${HIDDEN}/course.json`, '[{ "name": "nine servers", "points": 4, "source": "Raft §5.2" }]');
  book.write(
    `${HIDDEN}/course.test.ts`,
    `import { appendFileSync } from 'node:fs';
     import { table, test } from '#harness/suite';
     ${prelude}
     const calls = [{ call: 'majority', with: [...'ABCDEFGHI'] }];
     test('nine servers', () => {
       appendFileSync(${JSON.stringify(runLog)}, '.');
       return table({
         rule: { id: 'MAJORITY', name: 'More than half', source: 'Raft §5.2' },
         rows: [{ name: 'nine', calls, returns: ${majority}, because: 'Half is not enough.' }],
       });
     });`,
  );
}

async function countRuns(action: () => Promise<unknown>): Promise<number> {
  writeFileSync(runLog, '');
  await action();
  return readFileSync(runLog, 'utf8').length;
}

function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = scratchFolder();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
}

const submissions = folderWith({ 'ada-one.ts': solution });
const gradeClass = async (folder: string, out: string, ...args: string[]) => {
  const outcome = await grade('class', folder, '--out', out, '--unsafe', '--seed', '7', '--seeds', '1', ...args);
  return { code: outcome.code, text: (outcome.out + outcome.err).replace(/\s+/g, ' ') };
};
const gradeOnPlatform = (source: string, ...args: string[]) =>
  grade('21', '--submission', folderWith({ 'one.ts': source }), '--isolated', '--unsafe', '--seeds', '1', ...args);

beforeEach(() => addTest(5));

test('a class is not graded by a test that the reference fails', async () => {
  addTest(6);
  const out = scratchFolder();
  const { code, text } = await gradeClass(submissions, out);
  expect(text).toMatch(
    /task-21 fails the test "nine servers"\. .*Got: result 5 Expected: result 6 .*No mark was written/,
  );
  expect(text).toContain('npx grade task-21 --reference --isolated --seed 7 --seeds 1');
  expect([code, readdirSync(out)]).toEqual([3, []]);
});

test('the reference is graded once, and again only after the tests have changed', async () => {
  const [folder, out] = [folderWith({ 'ada-one.ts': solution }), scratchFolder()];
  const first = await countRuns(() => gradeClass(folder, out));
  expect(await countRuns(() => gradeClass(folder, out))).toBe(0);
  writeFileSync(join(folder, 'ben-one.ts'), `${solution}\nconst late = 1;`);
  expect(await countRuns(() => gradeClass(folder, out, '--only', 'ben'))).toBe(first / 2);
  expect(readScores(out).map(({ points }) => points)).toEqual(['24', '24']);

  const before = readOutputFiles(out);
  for (const [majority, prelude, args] of [
    [6, '', []],
    [6, '', ['--only', 'ada']],
    [5, "throw new Error('A broken suite.');", []],
  ] as const) {
    addTest(majority, prelude);
    expect(await gradeClass(folder, out, ...args)).toEqual({
      code: 3,
      text: expect.stringContaining("don't upload") as string,
    });
    expect(readOutputFiles(out)).toEqual(before);
  }
  expect(await gradeClass(folder, out, '--only', 'ada', '--mark', '9', '--reason', 'Read.')).toMatchObject({ code: 0 });
});

test("a wrong test doesn't stop a class in which nobody needs it", async () => {
  addTest(6);
  const folder = scratchFolder();
  cpSync(join(book.root, 'solutions/task-03-commitment/commitment.ts'), join(folder, 'ada-commitment.ts'));
  const out = scratchFolder();
  expect((await gradeClass(folder, out)).code).toBe(0);
  expect(readScores(out)).toMatchObject([{ decision: 'marked' }]);
});

test('a platform gets no grade from a test that the reference fails', async () => {
  addTest(6);
  const file = join(scratchFolder(), 'results.json');
  expect((await gradeOnPlatform(solution, '--format', 'gradescope', '--out', file)).code).toBe(3);
  expect(() => readFileSync(file)).toThrow('ENOENT');
  const { code, out } = await gradeOnPlatform(faulty, '--format', 'csv');
  expect(out).toMatch(/"nine servers".*"unjudged"/);
  expect(out).toContain('"failed"');
  expect(code).toBe(3);
  expect(JSON.parse((await gradeOnPlatform(solution, '--format', 'prairielearn')).out)).toMatchObject({
    gradable: false,
    format_errors: [expect.stringContaining('fails the test "nine servers". Tell your instructor')],
  });
});

test('a platform repeats only the failed tests on the reference, and keeps the grade if it passes them', async () => {
  const scoreOf = async (source: string) => {
    const { code, out } = await gradeOnPlatform(source, '--format', 'gradescope');
    return { code, score: (JSON.parse(out) as { score: number }).score };
  };
  const once = await countRuns(() => grade('21', '--reference', '--isolated', '--unsafe', '--seeds', '1'));
  expect(await countRuns(async () => expect(await scoreOf(solution)).toEqual({ code: 0, score: 24 }))).toBe(once);
  const evenOnly = solution.replace('Math.floor(servers.length / 2) + 1', 'Math.ceil(servers.length / 2)');
  expect(await countRuns(async () => expect(await scoreOf(evenOnly)).toEqual({ code: 0, score: 14 }))).toBe(once);
});

test('a manual mark is held when a test is added, also if an earlier version stored it', async () => {
  for (const name of ['course.json', 'course.test.ts']) rmSync(join(book.root, HIDDEN, name));
  const [out, old] = [scratchFolder(), scratchFolder()];
  const mark = (value: string) => ['--only', 'ada', '--mark', value, '--reason', 'Agreed.'];
  await gradeClass(submissions, out, ...mark('15'));
  cpSync(out, old, { recursive: true });
  const settings = JSON.parse(readFileSync(join(old, 'class.json'), 'utf8')) as object;
  const manualMarks = [{ owner: { submission: 'ada' }, name: 'ada', mark: 15, maximum: null, reason: 'Agreed.' }];
  writeFileSync(join(old, 'class.json'), JSON.stringify({ ...settings, manualMarks }));

  addTest(5);
  for (const folder of [out, old, old])
    expect((await gradeClass(submissions, folder)).text).toMatch(/Held ada: .* 15 of 20 points.* 15 of 24.* 18 of 24/);
  expect((await gradeClass(submissions, old, ...mark('18'))).text).not.toMatch(/Held|set it again/);
  expect(readScores(old)).toMatchObject([{ points: '18' }]);
});
