import { execFileSync } from 'node:child_process';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../testing/scratch.ts';
import { changedSince, readUncommittedFiles } from './changed-files.ts';

test('lists what changed during the update, but not what was only edited before', () => {
  const root = scratchFolder();
  const write = (text: string, ...names: readonly string[]): void => {
    for (const name of names) writeFileSync(join(root, name), text);
  };
  write('indexed', 'edited-before', 'edited-twice', 'removed', 'restored', 'rewritten', 'untouched');
  for (const args of [
    ['init', '--quiet'],
    ['add', '.'],
  ])
    execFileSync('git', args, { cwd: root });
  write('edited', 'edited-before', 'edited-twice', 'restored');
  const before = readUncommittedFiles(root);
  write('updated', 'added', 'edited-twice', 'rewritten');
  write('indexed', 'restored');
  rmSync(join(root, 'removed'));
  expect(changedSince(root, before)).toEqual(['added', 'edited-twice', 'removed', 'restored', 'rewritten']);
});
