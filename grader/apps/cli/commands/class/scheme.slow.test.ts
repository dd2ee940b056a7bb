import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, expect, test, vi } from 'vitest';
import { REWORDED_TESTS } from '../../../../grading/workbook/reworded-tests.ts';
import { readSettings, writeSettings } from '../../../../teaching/class/storage/settings.ts';
import { readOutputFiles, readScores } from '../../../../testing/class/fake-class.ts';
import { gradeIn } from '../../../../testing/cli/grade-in.ts';
import { scratchFolder } from '../../../../testing/scratch.ts';
import { emptyWorkbook } from '../../../../testing/workbook.ts';

const book = emptyWorkbook();
const { grade } = gradeIn(book);
for (const name of ['one', 'two']) await grade('dev', 'new', name);
const read = (path: string) => readFileSync(join(book.root, path), 'utf8');

const [submissions, graded, roster] = [scratchFolder(), scratchFolder(), join(scratchFolder(), 'class.csv')];
// Ben's code is wrong for even clusters only.
for (const login of ['ada', 'ben']) {
  mkdirSync(join(submissions, login));
  for (const [folder, name] of [
    ['task-21-one', 'one'],
    ['task-22-two', 'two'],
  ]) {
    const solution = read(`solutions/${folder}/${name}.ts`);
    const code = login === 'ada' ? solution : solution.replace(/return .*;/, 'return Math.ceil(servers.length / 2);');
    writeFileSync(join(submissions, login, `${name}.ts`), code);
  }
}
writeFileSync(
  roster,
  'Student,ID,SIS User ID,SIS Login ID,Section,Week 1 (7)\n    Points Possible,,,,,100\n"King, Ada",1,1,ada,A,\n"Okri, Ben",2,2,ben,A,\n',
);
const COMMON = ['--tasks', '21,22', '--seed', '5', '--people', roster, '--format', 'gradescope'];
const SCHEME = ['--weights', '21=30,22=12.5', '--omit-test', '21: even'];
const run = (out: string, ...args: string[]) => grade('class', submissions, '--out', out, ...args);
const first = await run(graded, '--unsafe', ...COMMON, ...SCHEME);

const pointsIn = (out: string) => readScores(out).map(({ points }) => points);
function copyOfResults() {
  const copy = scratchFolder();
  cpSync(graded, copy, { recursive: true });
  return copy;
}

test('the scores, the feedback, the platform file and the gradebook agree', () => {
  expect(first.code).toBe(0);
  const files = readOutputFiles(graded);
  expect(files['scores.csv']).toContain('"points of 42.5","task-21 of 30","task-22 of 12.5"');
  expect(files['scores.csv']).toContain('"ben",36.25,30,6.25');
  expect(files['upload/gradebook.csv']).toContain('ben,A,85.29');
  const report = files['students/ben/report.html'] ?? '';
  expect(report).toContain('The tests gave 36.25 of 42.5 points, which is 85.29 of 100');
  expect(report.replaceAll(/<[^>]*>/g, ' ')).toMatch(/task-22[^]*6.25 of 12.5/);
  expect(report).toContain('leaves out the test “needs more than half of an even cluster” of task-21');
  expect(JSON.parse(files['students/ben/gradescope.json'] ?? '')).toMatchObject({
    score: 36.25,
    tests: [{ score: 30 }, { score: 6.25 }, { score: 0 }],
  });
});

test('a rerun, an appeal and an update of the points keep the scheme', async () => {
  const [out, appeal] = [copyOfResults(), scratchFolder()];
  await run(appeal, '--unsafe', '--only', 'ben', '--settings', out);
  expect(pointsIn(appeal)).toContain('36.25');
  const manifest = 'tasks/task-22-two/task.json';
  const original = read(manifest);
  book.write(manifest, original.replace(/"points": 10/, '"points": 30'));
  await run(out, '--unsafe');
  book.write(manifest, original);
  expect(pointsIn(out)).toEqual(['42.5', '39.38']);
});

test('weights change without running code, but not for one student alone', async () => {
  const out = copyOfResults();
  vi.stubEnv('PATH', scratchFolder());
  expect((await run(out, '--only', 'ben', '--weights', '21=10,22=10')).err).toContain('nothing may change for others');
  expect((await run(out, '--omit-test', 'none')).err).toContain('has to run');
  expect((await run(out, '--weights', '21=10,22=10')).out).toContain('Marks lowered: Ben Okri 85.29 → 75.');
});

test("an appeal can't change the scheme, or revive an earlier appeal that had other tests", async () => {
  const [out, appeal] = [copyOfResults(), scratchFolder()];
  const appealOf = (id: string, ...args: string[]) => run(appeal, '--only', id, '--settings', out, ...args);
  expect((await appealOf('ben', '--weights', '21=10,22=10')).err).toContain("An appeal uses the class's weights");
  await appealOf('ben', '--unsafe');
  await run(out, '--unsafe', '--omit-test', '22: even');
  await appealOf('ada', '--unsafe');
  vi.stubEnv('PATH', scratchFolder());
  expect((await appealOf('ada')).code).toBe(0);
  expect(pointsIn(appeal)).toEqual(['42.5', '']);
});

test('a test that is taken back in counts again', async () => {
  const out = copyOfResults();
  await run(out, '--unsafe', '--omit-test', 'none');
  expect(pointsIn(out)).toEqual(['42.5', '21.25']);
});

test('shards with one scheme merge into the same files, and shards with two are refused', async () => {
  const [one, two, merged] = [scratchFolder(), scratchFolder(), scratchFolder()];
  await run(one, '--unsafe', '--shard', '1/2', ...COMMON, ...SCHEME);
  await run(two, '--unsafe', '--shard', '2/2', ...COMMON, ...SCHEME);
  const merge = () => grade('class', 'merge', one, two, '--out', merged, '--format', 'gradescope');
  await merge();
  for (const file of ['scores.csv', 'class.json', 'upload/gradebook.csv', 'students/ben/gradescope.json'])
    expect(readOutputFiles(merged)[file]).toBe(readOutputFiles(graded)[file]);
  await run(two, '--unsafe', '--shard', '2/2', '--weights', 'none');
  expect((await merge()).err).toContain('different --weights');
});

test('an omitted test stays out after it is reworded', async () => {
  const task = 'task-03-commitment';
  const [earlier = '', current] = Object.entries(REWORDED_TESTS[task] ?? {})[0] ?? [];
  const out = scratchFolder();
  const settings = await readSettings(graded);
  assert(settings);
  await writeSettings(out, { ...settings, omittedTests: [{ task, test: earlier }] });
  expect((await readSettings(out))?.omittedTests).toEqual([{ task, test: current }]);
});
