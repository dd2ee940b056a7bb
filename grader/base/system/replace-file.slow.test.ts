import { execFile, execFileSync } from 'node:child_process';
import { existsSync, lstatSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { removeFile, replaceFile } from './replace-file.ts';
import { scratchFolder } from '../../testing/scratch.ts';

test.skipIf(process.platform === 'win32')("replaces a symbolic link's target and keeps the link", async () => {
  const folder = scratchFolder();
  const [file, link] = [join(folder, 'file'), join(folder, 'link')];
  writeFileSync(file, 'old');
  symlinkSync(file, link);
  await replaceFile(link, 'new');
  expect([lstatSync(link).isSymbolicLink(), readFileSync(file, 'utf8')]).toEqual([true, 'new']);
});

test.runIf(process.platform !== 'win32')('writes to a pipe without replacing or removing it', async () => {
  const pipe = join(scratchFolder(), 'pipe');
  execFileSync('mkfifo', [pipe]);
  const reading = promisify(execFile)('cat', [pipe]);
  await replaceFile(pipe, 'a report');
  expect((await reading).stdout).toBe('a report');
  await removeFile(pipe);
  expect(lstatSync(pipe).isFIFO()).toBe(true);
});

test('removeFile deletes a file and ignores a missing one', async () => {
  const file = join(scratchFolder(), 'file');
  await removeFile(file);
  writeFileSync(file, 'old');
  await removeFile(file);
  expect(existsSync(file)).toBe(false);
});
