import * as fc from 'fast-check';
import { unzipSync, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { sampleSize } from '../../../testing/sample.ts';
import { writeDownload } from '../../../apps/web/site/storage/transfer/write-download.ts';
import { VERSIONS_MAX } from '../uploads/read-submission.ts';
import { codeFor } from '../../../testing/class/fake-class.ts';
import { runClass, type Files } from '../../../testing/class/run-class.ts';
import { zipOf } from '../../../testing/class/zip.ts';

const OWN = 'tasks/task-01-one/one.ts';
const STARTER = "export const one = () => notWritten('the fake runner reads => 0');";
const deadline = { due: '2026-12-20 18:00 UTC', latePenalty: '10' };

const inFolder = (files: Files, folder = 'ada/'): Files =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [folder + path, text]));
const workbookZip = (points: number) => zipOf([{ name: OWN, text: codeFor(points) }]);
const attempt = (day: number, name: string) => `W_ada_attempt_2026-12-${day}-10-00-00_${name}`;
/** Other code with the same points. */
const variant = (points: number, i: number) => `${codeFor(points)}const unused = ${i};`;

function siteDownload(points: number, day: number): Buffer {
  const files = [{ task: 'task-01-one', file: 'one.ts', text: codeFor(points) }];
  const practice = { production: { answers: [], mistakes: {}, forgotten: { zones: '2026-01-01T00:00:00.000Z' } } };
  const records = { progress: {}, hints: {}, interview: {}, puzzles: {}, practice };
  return Buffer.from(writeDownload({ files, versions: [], records }, new Date(Date.UTC(2026, 11, day))));
}

/** The mark, or else the kind of decision. */
async function outcomeOf(...args: Parameters<typeof runClass>) {
  const { scores } = await runClass(...args);
  return scores.map(({ points, decision }) => points || decision).join();
}

test.each<[string, Files, string]>([
  ['one version under any name', { [OWN]: STARTER, 'cem.oz/final': codeFor(9) }, '9'],
  ['a starter and a folder without code', { [OWN]: STARTER, 'notes/a.md': 'x' }, '0'],
  ['versions with equal points', { 'one.ts': 9, 'one (1).ts': variant(9, 1) }, '9'],
  ['the best version in its own place', { [OWN]: 9, 'tasks/task-01-one/one 2.ts': 5, 'old/one.ts': 7 }, '9'],
  ['a better version elsewhere', { [OWN]: 5, 'tasks/task-01-one/one 2.ts': 9 }, 'held'],
  ['a better version in a backup of the workbook', { [OWN]: 5, [`old/${OWN}`]: 9 }, 'held'],
  ['a numbered copy that is better', { 'one.ts': 5, 'one (1).ts': 9 }, 'held'],
  ['a numbered copy that is worse', { 'one.ts': 9, 'one (1).ts': 5 }, 'held'],
  ['two zipped workbooks', { 'w.zip': workbookZip(9), 'w (1).zip': workbookZip(5) }, '9'],
  ['two downloads of the site', { 'a.zip': siteDownload(5, 19), 'b.zip': siteDownload(9, 18) }, '5'],
  ['an undated file beside a download', { 'a.zip': siteDownload(5, 19), 'one.ts': 9 }, 'held'],
  ["unknown code among a clone's solutions", { [OWN]: STARTER, 'solutions/task-01-one/accepted/new.ts': 20 }, 'held'],
])('compares %s', async (_, files, outcome) => {
  expect(await outcomeOf(inFolder(files))).toBe(outcome);
});

test('a folder and a zip with one name are one submission', async () => {
  expect(await outcomeOf({ [`ada/${OWN}`]: 9, 'ada.zip': workbookZip(5) })).toBe('9');
});

test.each<[string, Files, string]>([
  ["Canvas's attachment ids", { 'ada_1_8_one.ts': 5, 'ada_1_9_one-1.ts': 9 }, 'held'],
  ['times', { [attempt(18, 'w.zip')]: workbookZip(9), [attempt(19, 'final.ts')]: 5 }, '5'],
  ['a later starter', { [attempt(18, 'one.ts')]: 9, [attempt(19, 'one.ts')]: STARTER }, '9'],
  ['a late change', { [attempt(18, 'one.ts')]: 5, [attempt(21, 'one.ts')]: 10 }, '9'],
  ['a late copy', { [attempt(18, 'one.ts')]: 10, [attempt(21, 'a.ts')]: `// Sorry\r\n${codeFor(10)}` }, '10'],
  [
    'both kinds of time',
    { [attempt(18, 'a.zip')]: siteDownload(5, 17), [attempt(19, 'b.zip')]: siteDownload(9, 16) },
    '9',
  ],
])('orders attempts with %s', async (_, files, outcome) => {
  expect(await outcomeOf(files, deadline)).toBe(outcome);
});

test("a file that was edited after the download doesn't have its time", async () => {
  const edited = Buffer.from(zipSync({ ...unzipSync(siteDownload(3, 18)), [OWN]: Buffer.from(codeFor(9)) }));
  expect(await outcomeOf(inFolder({ 'a.zip': edited, 'b.zip': siteDownload(5, 19) }))).toBe('9');
});

test('a later version with fewer points is listed for checking', async () => {
  const { warnings } = await runClass({ [attempt(18, 'one.ts')]: 9, [attempt(19, 'one.ts')]: 5 });
  expect(warnings).toMatch(/the later .*19.* \(5 of 20 points\) counts, not .*18.* \(9 of 20 points\)/);
});

test("a hold shows each version's points, and the instructor settles it without grading again", async () => {
  const files = { ...inFolder({ 'one.ts': 5, 'old/a.ts': 9 }), ...inFolder({ 'a.ts': 7, 'b.ts': 6 }, 'ben/') };
  const { out, held } = await runClass(files);
  expect(held).toContain(
    'ada: task-01 has different versions, in no known order: old/a.ts (9 of 20 points), one.ts (5 of 20 points).',
  );
  expect(await runClass(files, { out, takesBest: true })).toMatchObject({
    marks: ['[ada]=9', '[ben]=7'],
    gradedSources: [],
  });
  const choices = [{ submission: 'ada', task: 'task-01-one', path: 'ada/one.ts' }];
  expect(await outcomeOf(files, { out, choices })).toBe('5,held');
  expect((await runClass({ 'ada/b.ts': 5 }, { choices })).held).toContain('You chose ada/one.ts, which is no longer');
  const otherWeek = [{ submission: 'ada', task: 'task-02-two', path: 'ada/two.ts' }];
  expect(await outcomeOf({ 'ada/b.ts': 5 }, { choices: otherWeek })).toBe('5');
});

test('taking the best never counts code that may have come with a clone', async () => {
  const files = inFolder({ [OWN]: 5, 'solutions/task-01-one/accepted/new.ts': 20 });
  expect((await runClass(files, { takesBest: true })).held).toContain('may have come with the workbook');
});

test("too many versions hold the mark, unless the task's own file has full points", async () => {
  const backups = Object.fromEntries(Array.from({ length: 30 }, (_, i) => [`.history/${i}.ts`, variant(5, i)]));
  const { held, gradedSources } = await runClass(inFolder({ ...backups, [OWN]: 19 }), { takesBest: true });
  expect([held, gradedSources.length]).toEqual([expect.stringContaining('more than'), VERSIONS_MAX]);
  expect(await outcomeOf(inFolder({ ...backups, [OWN]: 20 }))).toBe('20');
  const choices = [{ submission: 'ada', task: 'task-01-one', path: `ada/${OWN}` }];
  expect(await outcomeOf(inFolder({ ...backups, [OWN]: 19 }), { choices })).toBe('19');
});

test.each<[string, Files, string]>([
  ['the version in its own place', { [OWN]: 9, 'a.ts': 5 }, '9'],
  ['no version without an order', { 'one.ts': 9, 'a.ts': 5 }, 'held'],
  ['neither of two faulty versions with equal points', { 'one.ts': 9, 'a.ts': variant(9, 1) }, 'held'],
  ['either of two correct versions', { 'one.ts': 20, 'a.ts': variant(20, 1) }, '15'],
])('a task that builds on another runs %s', async (_, files, outcome) => {
  expect(await outcomeOf(inFolder({ ...files, 'two.ts': 15 }), { isCapstone: true })).toBe(outcome);
});

test('adding a copy under any name or folder never silently lowers a mark', async () => {
  const folders = ['tasks', 'task-01-one', 'tasks/task-01-one', 'solutions', 'old', 'a.b', '.hidden', 'grader'];
  const names = ['one.ts', 'One.ts', 'one 2.ts', 'one (1).ts', 'one-1.ts', 'one.ts.txt', 'one_final.ts', 'two.ts', 'x'];
  const paths = fc
    .tuple(fc.array(fc.constantFrom(...folders), { maxLength: 2 }), fc.constantFrom(...names))
    .map(([parents, name]) => [...parents, name].join('/'));
  const copies = fc.record({
    path: fc.oneof(fc.constant(OWN), paths, paths),
    points: fc.constantFrom(0, 13, 17, 20),
    day: fc.constantFrom(19, 19, 20, 21),
    packing: fc.constantFrom('plain', 'plain', 'zip', 'download'),
  });
  const property = fc.property(fc.array(copies, { minLength: 2, maxLength: 4 }), async (drawn) => {
    const entries = drawn.map(({ path, points, day, packing }, i): [string, string | Buffer] => {
      const folder = `1-2 - Ada - Dec ${day}, 2026 1000 AM`;
      if (packing === 'plain') return [`${folder}/${path}`, codeFor(points)];
      const zip = packing === 'zip' ? zipOf([{ name: path, text: codeFor(points) }]) : siteDownload(points, 1 + i);
      return [`${folder}/w (${i}).zip`, zip];
    });
    fc.pre(new Set(entries.map(([path]) => path)).size === entries.length);
    const before = await runClass(Object.fromEntries(entries.slice(0, -1)), deadline);
    const after = await runClass(Object.fromEntries(entries), deadline);
    const [[old], [current]] = [before.scores, after.scores];
    fc.pre(old?.['decision'] === 'marked');
    expect(['marked', 'held']).toContain(current?.['decision']);
    if (current?.['decision'] === 'marked' && Number(current['points']) < Number(old['points']))
      expect(after.warnings).toContain('counts, not');
  });
  await fc.assert(property, { seed: 7341, numRuns: sampleSize(100) });
});
