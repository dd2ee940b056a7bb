import { readFileSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import glob from 'fast-glob';
import { expect, test } from 'vitest';
import { scratchFolder } from '../testing/scratch.ts';

const root = join(import.meta.dirname, '../..');
const read = (file: string): string => readFileSync(join(root, file), 'utf8');
const { files: packaged } = JSON.parse(read('package.json')) as { readonly files: readonly string[] };

/** Applies .dockerignore as Docker does: the last pattern that matches a file or a folder above it decides. */
function admittedFiles(cwd: string, ignore: string[] = []): ReadonlySet<string> {
  const admitted = new Set<string>();
  for (const line of ['!*', ...(read('.dockerignore').match(/^[^#\s].*/gm) ?? [])]) {
    const pattern = line.replace(/^!/, '');
    const matches = glob.sync([pattern, `${pattern}/**`], { cwd, ignore, dot: true, suppressErrors: true });
    for (const file of matches) admitted[line.startsWith('!') ? 'add' : 'delete'](file);
  }
  return admitted;
}

test('the image gets what the installed package has, and the lock file', () => {
  const admitted = admittedFiles(root, ['node_modules', '.git']);
  const patterns = packaged.filter((name) => /^\w/.test(name)).flatMap((name) => [name, `${name}/**`]);
  const options = { cwd: root, ignore: ['**/node_modules'], suppressErrors: true };
  const needed = glob.sync([...patterns, 'package.json', 'package-lock.json'], options);
  expect(needed).toContain('grader/bin/grade.js');
  expect(needed.filter((file) => !admitted.has(file))).toEqual([]);
});

test('the image gets no class data, whatever it is called', async () => {
  const folder = scratchFolder();
  const graderSource = 'grader/grading/results/model.ts';
  for (const file of [
    graderSource,
    'submissions/ada/tasks/task-03-commitment/commitment.ts',
    'submissions/ada/package.json',
    'Week 3.zip',
    'class.csv',
    'results/class.json',
    'tasks-graded/scores.csv',
    '.grade/progress.json',
    '.git/config',
    'tasks/.grade/progress.json',
    'solutions/.git/config',
  ]) {
    await mkdir(dirname(join(folder, file)), { recursive: true });
    await writeFile(join(folder, file), '');
  }
  expect([...admittedFiles(folder)]).toEqual([graderSource]);
});

test('the installed package has the files to build the image', () => {
  expect(packaged).toEqual(expect.arrayContaining(['.dockerignore', 'templates']));
});
