import { execSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readScores } from '../../../testing/class/fake-class.ts';
import { scratchFolder } from '../../../testing/scratch.ts';
import { bin } from '../../../../package.json';

const repository = join(import.meta.dirname, '../../../..');
const [{ files }] = JSON.parse(
  execSync('npm pack --dry-run --json --offline', { cwd: repository, encoding: 'utf8' }),
) as [{ files: { path: string }[] }];
const packed = files.map(({ path }) => path);

// The package with only tasks 1 and 3, and its dependencies in a parent folder, as after a local install.
const parent = scratchFolder('my project ');
const project = join(parent, 'project');
const installed = join(project, 'node_modules/the-consensus');
for (const path of packed.filter((one) => !/^tasks\/task-(?!0[13])/.test(one)))
  cpSync(join(repository, path), join(installed, path));
const linkPackages = (folder: string): void =>
  symlinkSync(join(repository, 'node_modules'), join(folder, 'node_modules'), 'junction');
linkPackages(parent);

/** Runs the package's command. npm is not on its path, so nothing is downloaded. */
function grade(cwd: string, ...args: string[]): { code: number | null; text: string } {
  const { status, stdout, stderr } = spawnSync(process.execPath, [join(installed, bin.grade), ...args], {
    cwd,
    encoding: 'utf8',
    env: { ...process.env, PATH: project },
  });
  return { code: status, text: stdout + stderr };
}

const outcome = (code: number, text: string): object => ({ code, text: expect.stringContaining(text) as string });

test('the package has the hidden suites, but not the tests of the grader', () => {
  expect(packed).toContain('tasks/task-01-log-replication/hidden/unit.test.ts');
  expect(
    packed.filter((path) => /\.test\.ts$|\/(testing|golden|bench)\//.test(path) && !path.includes('/hidden/')),
  ).toEqual([]);
});

test('outside a workbook, the package says how to create one', () => {
  for (const cwd of [project, installed]) expect(grade(cwd, 'task-01')).toEqual(outcome(2, 'npx grade init my-book'));
  expect(grade(project, '--help')).toEqual(outcome(0, 'grade init'));
});

test('the package checks its references, and says that `grade dev` needs a clone', () => {
  expect(grade(project, '3', '--reference', '--seeds', '1', '--markdown')).toEqual(outcome(0, '20 of 20 points'));
  expect(existsSync(join(project, '.grade/report.md'))).toBe(true);
  expect(existsSync(join(installed, '.grade'))).toBe(false);
  expect(grade(project, 'dev', 'check')).toEqual(outcome(2, 'needs a clone'));
});

test('the package hands out its own tasks and grades a class on them, also from inside a hand-out', () => {
  expect(grade(project, 'handout', 'edition', '--public-only')).toEqual(outcome(0, 'ready to be handed out'));
  const file = 'task-03-commitment/commitment.ts';
  cpSync(join(installed, 'solutions', file), join(project, 'class/ada/tasks', file));
  const args = ['class', '../class', '--out', '../results', '--tasks', '3', '--seeds', '1', '--unsafe'];
  expect(grade(join(project, 'edition'), ...args)).toEqual(outcome(0, 'tests of the installed package'));
  expect(readScores(join(project, 'results'))).toMatchObject([{ points: '20' }]);
});

test('creates a workbook, grades in it, and never overwrites it', () => {
  const book = join(project, 'my book');
  expect(grade(project, 'init', 'my book', '--no-install')).toEqual(
    outcome(0, '  cd "my book"\n  npm install\n  npx grade task-01\n'),
  );
  const file = join(book, 'tasks/task-01-log-replication/log-replication.ts');
  expect(readFileSync(file, 'utf8')).toContain('notWritten');
  for (const name of ['.gitignore', '.pnpmfile.cjs', '.yarnrc.yml'])
    expect(readFileSync(join(book, name), 'utf8')).toBe(readFileSync(join(repository, name), 'utf8'));
  expect(grade(book, 'task-01')).toEqual(outcome(3, 'run `npm install`'));
  linkPackages(book);
  expect(grade(join(book, 'tasks'), 'task-01')).toEqual(outcome(1, 'Not written yet'));
  expect(grade(book, 'task-01', '--isolated')).toEqual(outcome(2, 'If you trust that copy'));
  writeFileSync(file, 'mine');
  for (const target of [book, file]) expect(grade(project, 'init', target)).toEqual(outcome(2, 'Nothing was written'));
  expect(readFileSync(file, 'utf8')).toBe('mine');
});

test('says how to continue if npm fails', () => {
  expect(grade(project, 'init', 'offline')).toEqual(outcome(3, 'then run it again in offline'));
});
