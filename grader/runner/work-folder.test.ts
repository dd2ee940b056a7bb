import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { expect, test } from 'vitest';
import { newWorkFolder, removeAbandoned } from './work-folder.ts';

test('what a killed grader has left is removed, and what is in use stays', () => {
  const own = newWorkFolder();
  const { pid } = spawnSync(process.execPath, ['--version']);
  const abandoned = own.replace(`-${process.pid}-`, `-${pid}-`);
  mkdirSync(abandoned);
  removeAbandoned();
  expect([own, abandoned].map((folder) => existsSync(folder))).toEqual([true, false]);
  rmSync(own, { recursive: true });
});
