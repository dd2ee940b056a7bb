import { EventEmitter } from 'node:events';
import { linkSync, mkdirSync, renameSync, rmSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { scratchFolder } from '../../../testing/scratch.ts';
import { watchFile, type FileWatch, type FileWatchRequest } from './watch-file.ts';

const activeWatches: FileWatch[] = [];
afterEach(() => {
  for (const { close } of activeWatches.splice(0)) close();
});

async function startWatch(file: string, overrides: Partial<FileWatchRequest> = {}) {
  let saves = 0;
  const watch = await watchFile({ file, poll: false, onSaved: () => (saves += 1), ...overrides });
  activeWatches.push(watch);
  return { ...watch, sees: (count: number) => expect.poll(() => saves).toBe(count) };
}

function newFile(): string {
  const file = join(scratchFolder(), 'part.ts');
  writeFileSync(file, 'a');
  return file;
}

test('reports one save each for a write, replacement, rewrite, deletion and re-creation', async () => {
  const file = newFile();
  const { sees } = await startWatch(file);
  writeFileSync(file, 'bb');
  await sees(1);
  writeFileSync(`${file}~`, 'bb');
  renameSync(`${file}~`, file);
  await sees(2);
  // Other files in the folder are ignored.
  writeFileSync(`${file}.other`, 'x');
  truncateSync(file);
  writeFileSync(file, 'ccc');
  await sees(3);
  rmSync(file);
  await sees(4);
  linkSync(`${file}.other`, file);
  await sees(5);
});

test("detects a replaced folder and a change to a symlink's target", async () => {
  const file = join(scratchFolder(), 'task', 'part.ts');
  mkdirSync(join(file, '..'));
  writeFileSync(file, 'a');
  const target = newFile();
  const link = join(scratchFolder(), 'link.ts');
  symlinkSync(target, link);
  const [replaced, linked] = [await startWatch(file), await startWatch(link)];
  rmSync(join(file, '..'), { recursive: true });
  mkdirSync(join(file, '..'));
  writeFileSync(file, 'bb');
  writeFileSync(target, 'bb');
  await replaced.sees(1);
  await linked.sees(1);
});

test('falls back to polling when the watcher emits an error', async () => {
  const file = newFile();
  const watcher = Object.assign(new EventEmitter(), { close: () => undefined });
  const { sees, whyPolled } = await startWatch(file, { watch: () => watcher as never });
  expect(whyPolled()).toBeNull();
  watcher.emit('error', Object.assign(new Error('too many'), { code: 'EMFILE' }));
  expect(whyPolled()).toBe('because the system does not report saves (EMFILE)');
  writeFileSync(file, 'bb');
  await sees(1);
});
