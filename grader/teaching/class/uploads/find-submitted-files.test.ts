import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { fakeTask } from '../../../testing/fake-task.ts';
import { scratchFolder } from '../../../testing/scratch.ts';
import { withSubmittedFiles } from './find-submitted-files.ts';

const task = fakeTask('task-02-two', { file: 'two.ts', exports: ['two'] });
const IN_PLACE = 'tasks/task-02-two/two.ts';
const STARTER = "export function two() { return notWritten('two'); }\n";
const WORK = 'export function two() {\n  return 2;\n}\n';
const OTHER = 'export function two() { return 3; }\n';
const CLONE = {
  'grader/bin/grade.js': '',
  'grader/learning/study/two.ts': OTHER,
  'solutions/task-02-two/accepted/a.ts': OTHER,
};

function upload(files: Readonly<Record<string, string>>): string {
  const folder = scratchFolder('upload [1] ');
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}

/** Returns the text to grade, or the message for the student. */
async function foundIn(folder: string): Promise<string | undefined> {
  const source = (await withSubmittedFiles(folder, [task], [task], folder))[0]?.handedIn?.source;
  return typeof source === 'string' ? source : source?.message;
}

test.each<[string, Record<string, string>]>([
  ['alone', { 'two.ts': WORK }],
  ['in a download with backups', { [IN_PLACE]: WORK, '.grade/backup/task-02-two/two.ts': OTHER }],
  ['in a zipped folder', { [`my work/${IN_PLACE}`]: WORK, [`__MACOSX/my work/${IN_PLACE}`]: OTHER }],
  ['in a clone', { [IN_PLACE]: WORK, ...CLONE }],
  ['in a folder that is merely called solutions', { 'solutions/two.ts': WORK }],
  ['under another name', { 'homework (1).ts': WORK }],
  ['beside a starter', { [IN_PLACE]: STARTER, 'week 2/two.ts': WORK }],
  ['beside a copy with other line ends', { [IN_PLACE]: WORK, 'two.ts': WORK.replaceAll('\n', '\r\n') }],
])('finds the file %s', async (_, files) => {
  expect(await foundIn(upload(files))).toBe(WORK);
});

test('grades a starter if there is nothing else, and never a solution of a clone', async () => {
  expect(await foundIn(upload({ [IN_PLACE]: STARTER }))).toBe(STARTER);
  expect(await foundIn(upload({ [IN_PLACE]: STARTER, ...CLONE }))).toContain('has no two.ts that can be graded');
});

test("prefers the file in the task's own place, and names the other versions", async () => {
  const folder = upload({ [IN_PLACE]: WORK, 'old/two.ts': OTHER });
  const [found] = await withSubmittedFiles(folder, [task], [task], folder);
  expect(found?.handedIn).toEqual({ source: WORK, ignored: ['old/two.ts'] });
});

test('tells the student why no file was chosen', async () => {
  expect(await foundIn(upload({ 'two.ts': WORK, 'old/two.ts': OTHER }))).toContain(
    'different versions of two.ts: old/two.ts, two.ts.',
  );
  expect(await foundIn(upload({ 'work.rar': '' }))).toMatch(/has no two\.ts.*work\.rar .* was not opened/);
});

test('follows no links', async () => {
  const [outside, folder] = [upload({ 'two.ts': WORK }), upload({})];
  symlinkSync(outside, join(folder, 'linked'));
  expect(await foundIn(folder)).toContain('has no two.ts');
  symlinkSync(join(outside, 'two.ts'), join(folder, 'two.ts'));
  expect(await foundIn(folder)).toContain('is a symbolic link');
});

test('also finds the earlier parts of a capstone', async () => {
  const capstone = { ...fakeTask('task-03-three'), own: [task] };
  const [found] = await withSubmittedFiles(scratchFolder(), [task, capstone], [capstone], upload({ [IN_PLACE]: WORK }));
  expect(found?.own?.[0]?.handedIn?.source).toBe(WORK);
});
