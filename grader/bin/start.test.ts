import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../testing/scratch.ts';

/** Creates a workbook whose grader only prints `name`. */
function stubWorkbook(name: string): string {
  const root = scratchFolder();
  for (const folder of ['tasks', 'grader/bin']) mkdirSync(join(root, folder), { recursive: true });
  writeFileSync(join(root, 'grader/bin/grade.js'), `console.log('${name}');`);
  return root;
}

/** Copies the launcher into `folder`, as a package manager would, and runs that copy. */
function runCopy(folder: string, cwd: string): SpawnSyncReturns<string> {
  for (const path of ['bin', 'base/node-version.js', 'package.json'])
    cpSync(join(import.meta.dirname, '..', path), join(folder, path), { recursive: true });
  return spawnSync(process.execPath, [join(folder, 'bin/grade.js')], { cwd, encoding: 'utf8' });
}

test.each(['node_modules/grader', 'node_modules/.pnpm/grader@file+grader/node_modules/grader'])(
  'a copy in %s starts the grader of its own workbook, whatever the current folder',
  (path) => {
    expect(runCopy(join(stubWorkbook('own'), path), stubWorkbook('other'))).toMatchObject({
      status: 0,
      stdout: 'own\n',
    });
  },
);

test('a copy outside a workbook names a command that works', () => {
  const { status, stderr } = runCopy(join(scratchFolder(), 'node_modules/grader'), stubWorkbook('other'));
  expect(status).toBe(3);
  expect(stderr).toContain('npm run grade');
});

test('a workbook that lacks a package which an update has added says how to install it', () => {
  const root = stubWorkbook('own');
  mkdirSync(join(root, 'node_modules/esbuild'), { recursive: true });
  writeFileSync(join(root, 'package.json'), JSON.stringify({ dependencies: { esbuild: '*', added: '*' } }));
  const { status, stderr } = runCopy(join(root, 'grader'), root);
  expect(status).toBe(3);
  expect(stderr).toContain('not installed: run `npm install`');
});

test('a package.json with a merge conflict is named without a stack trace', () => {
  const root = stubWorkbook('own');
  writeFileSync(join(root, 'package.json'), '<<<<<<< HEAD\n{}\n');
  const { status, stderr } = runCopy(join(root, 'grader'), root);
  expect(status).toBe(3);
  expect(stderr).toMatch(/^The grader could not start\. .*package\.json/);
  expect(stderr).not.toMatch(/^\s+at /m);
});

test('an older Node.js gets one line that names the required version', () => {
  const older = "data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '24.11.0' })";
  const launcher = join(import.meta.dirname, 'grade.js');
  expect(spawnSync(process.execPath, ['--import', older, launcher], { encoding: 'utf8' })).toMatchObject({
    status: 2,
    stdout: '',
    stderr: expect.stringMatching(/^The grader needs Node\.js 26 or later, but this is 24\.11\.0\..*\n$/) as string,
  });
});
