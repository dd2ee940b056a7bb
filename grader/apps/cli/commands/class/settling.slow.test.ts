import { cpSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test, vi } from 'vitest';
import { readOutputFiles, readScores } from '../../../../testing/class/fake-class.ts';
import { scratchFolder } from '../../../../testing/scratch.ts';
import { emptyWorkbook } from '../../../../testing/workbook.ts';
import { gradeIn } from '../../../../testing/cli/grade-in.ts';

const book = emptyWorkbook();
const { grade, spawnGrade } = gradeIn(book);
for (const name of ['one', 'two']) await grade('dev', 'new', name);
const solution = readFileSync(join(book.root, 'solutions/task-21-one/one.ts'), 'utf8');
const fileOf = (login: string) => `W3_${login}_attempt_2026-12-21-12-00-00_one.ts`;
const [submissions, graded] = [scratchFolder(), scratchFolder()];
for (const login of ['ada', 'ben']) writeFileSync(join(submissions, fileOf(login)), solution);
const options = ['--tasks', '21', '--seeds', '1', '--due', '2026-12-20', '--late-penalty', '10%'];
await grade('class', submissions, '--out', graded, '--unsafe', ...options);
const MARK = ['--only', 'W3_ada', '--mark', '7', '--reason', 'Agreed.'];

function copyOf(folder: string) {
  const copy = scratchFolder();
  cpSync(folder, copy, { recursive: true });
  return copy;
}

async function pointsAfter(out: string, args: readonly string[], run = grade) {
  const { code, err } = await run('class', ...args, '--out', out);
  expect({ code, err }).toEqual({ code: 0, err });
  return readScores(out)
    .map(({ points }) => points)
    .join(' ');
}

async function expectRefusal(out: string, args: readonly string[], message: string) {
  const before = readOutputFiles(out);
  const { code, err } = await grade('class', ...args, '--out', out);
  expect([code, err.replace(/\s+/g, ' ')]).toEqual([2, expect.stringContaining(message)]);
  expect(readOutputFiles(out)).toEqual(before);
}

const hideSandbox = () => vi.stubEnv('PATH', scratchFolder());

test('merging and settling need neither a sandbox nor the same Node.js, but new code is refused', async () => {
  const [folder, out] = [copyOf(submissions), scratchFolder()];
  hideSandbox();
  await expectRefusal(out, [folder, ...options], 'sandbox');
  book.write(
    'other-node.mjs',
    `Object.defineProperty(process, 'version', { value: 'v99.0.0' });
     Object.defineProperty(process.versions, 'node', { value: '99.0.0' });`,
  );
  vi.stubEnv('NODE_OPTIONS', `--import=${pathToFileURL(join(book.root, 'other-node.mjs')).href}`);
  writeFileSync(join(out, 'class.json.1.draft'), 'left by a killed run');
  expect(await pointsAfter(out, ['merge', graded], spawnGrade)).toBe('18 18');
  for (const login of ['ada', 'ben']) renameSync(join(folder, fileOf(login)), join(folder, fileOf(`${login}x`)));
  expect(await pointsAfter(out, [folder, '--tasks', '21', '--late-penalty', '50%'], spawnGrade)).toBe('10 10');
  expect(readScores(out)[0]?.['graded by']).toBe(readScores(graded)[0]?.['graded by']);
  writeFileSync(join(folder, fileOf('cem')), `${solution}\nconst late = 1;`);
  await expectRefusal(out, [folder, ...options], 'Some code of W3_cem has no report');
});

test.each([
  ['mark', '--mark', ['7', '--reason', 'Agreed.'], '7 18'],
  ['extension', '--due', ['2026-12-22'], '20 18'],
  ['penalty', '--late-penalty', ['50%'], '10 18'],
  ['chosen file', '--choose', [fileOf('ada')], '18 18'],
])("merge and --settings neither drop nor revive a student's %s", async (kind, option, values, points) => {
  hideSandbox();
  const [out, part] = [copyOf(graded), scratchFolder()];
  const set = (...args: string[]) => pointsAfter(out, [submissions, '--only', 'W3_ada', option, ...args]);
  const gradeAndMerge = async () => {
    await pointsAfter(part, [submissions, '--settings', out, '--shard', '1/1']);
    return pointsAfter(out, ['merge', part]);
  };
  await set(...values);
  await expectRefusal(out, ['merge', graded], `the ${kind} of W3_ada`);
  await expectRefusal(out, [submissions, '--settings', graded], `the ${kind} of W3_ada`);
  expect(await gradeAndMerge()).toBe(points);
  await set('none');
  await expectRefusal(out, ['merge', part], `the ${kind} of W3_ada`);
  expect(await gradeAndMerge()).toBe('18 18');
});

test.each([
  [{ tasks: ['task-22-two'] }, 'another assignment'],
  [{ firstSeed: 0 }, 'the parts with --seed 0'],
])('a used folder refuses to merge parts with %j', async (changes, message) => {
  const part = copyOf(graded);
  const file = join(part, 'class.json');
  writeFileSync(file, JSON.stringify({ ...(JSON.parse(readFileSync(file, 'utf8')) as object), ...changes }));
  await expectRefusal(copyOf(graded), ['merge', part], message);
});

test.each([
  ['the deadline', ['--due', '2026-12-21'], '20 20'],
  ['the late penalty', ['--late-penalty', '50%'], '10 10'],
  ['the work of W3_cem', [], '18 18 18'],
])("old parts don't undo a correction of %s", async (name, args, points) => {
  hideSandbox();
  const [folder, out, part] = [copyOf(submissions), copyOf(graded), scratchFolder()];
  const gradePart = () => pointsAfter(part, [folder, '--settings', out, '--shard', '1/1']);
  await gradePart();
  if (args.length === 0) writeFileSync(join(folder, fileOf('cem')), solution);
  await pointsAfter(out, [folder, '--tasks', '21', ...args]);
  await expectRefusal(out, ['merge', part], `about ${name}.`);
  await gradePart();
  expect(await pointsAfter(out, ['merge', part])).toBe(points);
});

test('a part with `copiedOverrides` in class.json revives no mark, also after it is graded again', async () => {
  hideSandbox();
  const [out, part] = [copyOf(graded), scratchFolder()];
  await pointsAfter(out, [submissions, ...MARK]);
  await pointsAfter(part, [submissions, '--settings', out, '--shard', '1/1']);
  const file = join(part, 'class.json');
  const settings = JSON.parse(readFileSync(file, 'utf8')) as { manualMarks: object[] };
  const copiedOverrides = [{ kind: 'mark', name: 'W3_ada', value: settings.manualMarks[0] }];
  writeFileSync(file, JSON.stringify({ ...settings, copiedOverrides }));
  rmSync(join(part, 'merge-bases.json'));
  await pointsAfter(out, [submissions, '--only', 'W3_ada', '--mark', 'none']);
  await expectRefusal(out, ['merge', part], 'the mark of W3_ada');
  await pointsAfter(part, [submissions, '--tasks', '21', '--shard', '1/1']);
  expect(readFileSync(file, 'utf8')).not.toContain('copiedOverrides');
  await expectRefusal(out, ['merge', part], 'the mark of W3_ada');
});

test('parts with new options replace the settings once, and say so', async () => {
  hideSandbox();
  const [out, part] = [copyOf(graded), scratchFolder()];
  const shard = ['class', submissions, '--out', part, '--shard', '1/1', '--tasks', '21'];
  expect((await grade(...shard, '--settings', out)).out).toMatch(/grade\sclass\smerge/);
  await grade(...shard, '--late-penalty', '50%');
  expect((await grade('class', 'merge', part, '--out', out)).out).toMatch(
    /replace the late penalty[^]*Marks lowered: \S*ada 18 → 10/,
  );
  await pointsAfter(out, [submissions, ...options]);
  await expectRefusal(out, ['merge', part], 'about the late penalty.');
});

test('a wrong download, name or appeal folder is refused with its cause', async () => {
  hideSandbox();
  const [folder, next, out, part] = [copyOf(submissions), scratchFolder(), copyOf(graded), scratchFolder()];
  rmSync(join(folder, fileOf('ben')));
  await expectRefusal(out, [folder, ...MARK], 'the submissions of W3_ben are missing');
  for (const args of [[], MARK.slice(2)])
    await expectRefusal(out, [submissions, '--only', 'BE', ...args], 'Did you mean "W3_ben"?');
  writeFileSync(join(next, 'ada-two.ts'), 'const unfinished =');
  await expectRefusal(out, [next, ...options], 'has code for task-22');
  await pointsAfter(part, [next, '--settings', out, '--shard', '1/1']);
  await expectRefusal(out, ['merge', part], 'The parts have no code');
  const other = scratchFolder();
  await pointsAfter(other, [next, '--tasks', '21']);
  await expectRefusal(other, [submissions, '--only', 'W3_ada', '--settings', out], 'another assignment or class');
});

test('after an update, --only changes nothing for others, and a mixed class says so', async () => {
  const out = copyOf(graded);
  const helper = 'tasks/task-21-one/hidden/helper.ts';
  book.write(helper, 'export {};');
  onTestFinished(() => rmSync(join(book.root, helper)));
  hideSandbox();
  await expectRefusal(out, [submissions, ...options], 'sandbox');
  expect(await pointsAfter(out, [submissions, ...MARK])).toBe('7 18');
  expect(readOutputFiles(out)['index.html']).not.toContain('mixes');
  vi.unstubAllEnvs();
  expect(await pointsAfter(out, [submissions, '--only', 'W3_ada', '--unsafe'])).toBe('7 18');
  expect(readOutputFiles(out)['index.html']).toContain('mixes');
  for (const file of ['results/W3_ben.json', 'students/W3_ben/report.html'])
    expect(readFileSync(join(out, file), 'utf8')).toBe(readOutputFiles(graded)[file]);
  await pointsAfter(out, [submissions, ...options, '--unsafe']);
  expect(readOutputFiles(out)['index.html']).not.toContain('mixes');
});

test('--only is refused if the others were graded on another scale', async () => {
  const out = copyOf(graded);
  const file = join(out, 'results/W3_ben.json');
  writeFileSync(file, readFileSync(file, 'utf8').replace(/"maxPoints": ?20/, '"maxPoints": 25'));
  await expectRefusal(out, [submissions, ...MARK], 'the points of task-21 have changed');
});
