import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../testing/scratch.ts';
import { backUp, backupFolder } from './backup.ts';
import { dismissLostWork, findLostWork, keepWork, listKeptWork, RECENT_GRADINGS, type WorkFile } from './kept-work.ts';
import { replaceWork } from './replace-work.ts';

const STARTER = "notWritten('a');\nnotWritten('b');\n";
const MANY = 2 * RECENT_GRADINGS;

interface Fixture {
  readonly file: WorkFile;
  readonly grade: (contents: string | Buffer, points?: number) => Promise<void>;
  readonly kept: () => Promise<readonly string[]>;
  readonly lost: () => Promise<string | undefined>;
}

function createFixture(): Fixture {
  const root = scratchFolder();
  const task = { id: 'task-01-a', submission: join(root, 'part.ts') };
  const file: WorkFile = { root, task, isStarter: (text) => Promise.resolve(text === STARTER) };
  return {
    file,
    grade: (contents, points) => {
      writeFileSync(task.submission, contents);
      return keepWork(file, Buffer.from(contents), points);
    },
    kept: async () => (await listKeptWork(file)).map(({ bytes }) => bytes.toString()),
    lost: async () => (await findLostWork(file))?.bytes.toString(),
  };
}

test('keeps each graded text once, and no starter or blank file', async () => {
  const { file, grade, kept } = createFixture();
  for (const text of ['one', 'two', 'two', 'one', STARTER, ' \n']) await grade(text, 3);
  await grade('one');
  expect(await kept()).toEqual(['one', 'two']);
  expect(readdirSync(backupFolder(file.root, file.task.id))).toEqual(['2.graded-3-part.ts', '3.graded-3-part.ts']);
  await grade('interrupted');
  expect((await listKeptWork(file))[0]).toMatchObject({ number: 4, file: 'part.ts', reason: { points: null } });
});

test('only graded texts expire, and never the last one with a score', async () => {
  const { file, grade, kept } = createFixture();
  await backUp(file.root, file.task.id, 'part.ts', Buffer.from('before a reset'));
  await grade('solved', 20);
  await grade('solved and tidied', 20);
  for (let i = 0; i < MANY; i++) await grade(`broken ${i}`, 0);
  expect((await kept()).slice(RECENT_GRADINGS - 1)).toEqual([
    `broken ${MANY - RECENT_GRADINGS}`,
    'solved and tidied',
    'before a reset',
  ]);
});

test.each([
  ['the starter', STARTER],
  ['the starter as Windows saves it', Buffer.from(`\uFEFF${STARTER.replaceAll('\n', '\r\n')}`, 'utf16le')],
  ['blank', ''],
  ['missing', null],
])('offers the latest work when the file is %s', async (_, contents) => {
  const { file, grade, lost } = createFixture();
  await grade('earlier', 20);
  await grade('latest', 5);
  expect(await lost()).toBeUndefined();
  if (contents === null) rmSync(file.task.submission);
  else for (let i = 0; i < MANY; i++) await grade(contents, 0);
  expect([await lost(), await lost()]).toEqual(['latest', 'latest']);
});

test('overwritten work outlasts any number of later gradings', async () => {
  const { grade, kept, lost } = createFixture();
  await grade('noticed', 0);
  await grade(STARTER, 0);
  await lost();
  await grade('unnoticed', 0);
  for (let i = 0; i < MANY; i++) await grade(`${STARTER}// ${i}`, 0);
  expect((await kept()).slice(RECENT_GRADINGS)).toEqual(['unnoticed', 'noticed']);
});

test('work that the learner has reset or dismissed is kept, but not offered', async () => {
  const { file, grade, kept, lost } = createFixture();
  await grade('reset');
  await replaceWork(file, STARTER);
  expect(await lost()).toBeUndefined();
  await grade('dismissed');
  await grade(STARTER);
  expect(await lost()).toBe('dismissed');
  await dismissLostWork(file);
  expect(await lost()).toBeUndefined();
  expect(await kept()).toContain('dismissed');
});

test("an earlier release's backup of a starter hides no work", async () => {
  const { file, grade, lost } = createFixture();
  await grade('mine');
  await backUp(file.root, file.task.id, 'part.ts', Buffer.from(STARTER));
  await grade(STARTER);
  expect(await lost()).toBe('mine');
});
