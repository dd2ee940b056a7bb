import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { expect, test } from 'vitest';
import { newWorkFolder, removeAbandoned } from './work-folder.ts';

test('removes the work folders of dead processes only', () => {
  const inUse = newWorkFolder();
  const { pid } = spawnSync(process.execPath, ['--version']);
  const abandoned = inUse.replace(`-${process.pid}-`, `-${pid}-`);
  mkdirSync(abandoned);
  removeAbandoned();
  expect([inUse, abandoned].map((folder) => existsSync(folder))).toEqual([true, false]);
  rmSync(inUse, { recursive: true });
});
