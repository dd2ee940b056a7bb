import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import type { WorkFile } from './kept-work.ts';
import { compareWithStarter, replaceWork, type ReplaceResult } from './replace-work.ts';
import { scratchFolder } from '../../testing/scratch.ts';

const starter = 'one\ntwo\nthree\n';

interface Fixture {
  readonly root: string;
  readonly file: string;
  readonly reset: () => Promise<ReplaceResult>;
  readonly content: () => string;
  readonly backups: () => readonly string[];
}

function workFile(root: string, submission: string): WorkFile {
  return { root, task: { id: 'task-01-a', submission }, isStarter: (text) => Promise.resolve(text === starter) };
}

function createFixture(text?: string): Fixture {
  const root = scratchFolder();
  const file = join(root, 'part.ts');
  if (text !== undefined) writeFileSync(file, text);
  return {
    root,
    file,
    reset: () => replaceWork(workFile(root, file), starter),
    content: () => readFileSync(file, 'utf8'),
    backups: () => readdirSync(join(root, '.grade/backup/task-01-a')).sort(),
  };
}

test('a file is compared with its starter by lines', async () => {
  expect(await compareWithStarter(createFixture(starter).file, starter)).toEqual({ kind: 'same' });
  expect(await compareWithStarter(createFixture(starter.replaceAll('\n', '\r\n')).file, starter)).toEqual({
    kind: 'same',
  });
  expect(await compareWithStarter(createFixture('one\nmine\nmine too\nthree\n').file, starter)).toEqual({
    kind: 'differs',
    lines: 2,
  });
  expect(await compareWithStarter(createFixture().file, starter)).toEqual({ kind: 'missing' });
});

test("backs up the learner's file byte for byte under a new number", async () => {
  const { root, file, reset, content, backups } = createFixture();
  const mine = Buffer.from([0xff, 0x00, 0x0d, 0x0a]);
  for (const number of [1, 2, 3]) {
    writeFileSync(file, mine);
    const backup = join(root, `.grade/backup/task-01-a/${number}-part.ts`);
    expect(await reset()).toEqual({ backup });
    expect(readFileSync(backup).equals(mine)).toBe(true);
    expect(content()).toBe(starter);
  }
  expect(backups()).toEqual(['1-part.ts', '2-part.ts', '3-part.ts']);
});

test('concurrent resets lose no backup', async () => {
  const { reset, content, backups } = createFixture('mine\n');
  const done = await Promise.all(Array.from({ length: 8 }, reset));
  expect(content()).toBe(starter);
  const reported = done.flatMap((result) => ('backup' in result && result.backup ? basename(result.backup) : []));
  expect(reported).not.toEqual([]);
  expect(new Set(reported).size).toBe(reported.length);
  expect(backups()).toEqual(expect.arrayContaining(reported));
});

test('creates a missing file, but reports a missing folder', async () => {
  const { file, reset, content } = createFixture();
  expect(await reset()).toEqual({ backup: null });
  expect(content()).toBe(starter);
  const folder = join(scratchFolder(), 'gone', 'part.ts');
  expect(await replaceWork(workFile(scratchFolder(), folder), starter)).toHaveProperty('problem');
  expect(await compareWithStarter(file, starter)).toEqual({ kind: 'same' });
});

test('links are not followed, and folders are left alone', async () => {
  const { root, file, reset } = createFixture();
  const target = join(root, 'elsewhere.ts');
  writeFileSync(target, 'mine\n');
  symlinkSync(target, file);
  expect(await compareWithStarter(file, starter)).toEqual({
    kind: 'refused',
    why: expect.stringContaining('symbolic link') as string,
  });
  expect(await reset()).toEqual({ problem: expect.stringContaining('symbolic link') as string });
  expect(readFileSync(target, 'utf8')).toBe('mine\n');
  const folder = createFixture();
  mkdirSync(folder.file);
  expect(await folder.reset()).toEqual({ problem: expect.stringContaining('not a regular file') as string });
});

test('changes nothing if the backup fails', async () => {
  const { root, reset, content } = createFixture('mine\n');
  writeFileSync(join(root, '.grade'), '');
  expect(await reset()).toEqual({ problem: expect.stringContaining('Nothing was changed') as string });
  expect(content()).toBe('mine\n');
});
