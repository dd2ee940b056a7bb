import { cpSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import glob from 'fast-glob';
import { beforeEach, expect, test } from 'vitest';
import { gradeIn } from '../cli/testing/grade-in.ts';
import { labelledDrafts } from '../quality/gallery/drafts.ts';
import { exportedNames } from '../quality/release/current-names.ts';
import { copyTask } from '../testing/copy-task.ts';
import { sample } from '../testing/sample.ts';
import { emptyWorkbook } from '../testing/workbook.ts';
import { discover } from '../workbook/discover.ts';
import { solutionFolder } from '../workbook/task-folders.ts';

// Grades with a copy of the grader in which `legacy` has no code: each of its exports only logs that it is used.

const LOG = 'legacy-uses.txt';
const book = emptyWorkbook();
const read = (path: string): string => readFileSync(join(book.root, path), 'utf8');

/** Returns an export that logs any call, construction or access. A file also collects uses from other processes. */
function loggingExport(name: string): string {
  const log = `process.getBuiltinModule('fs').appendFileSync(${JSON.stringify(join(book.root, LOG))}, '${name} ')`;
  return `export const ${name} = new Proxy(function () {}, new Proxy({}, { get: () => ${log} }));\n`;
}

async function bundleWithoutLegacy(): Promise<string> {
  const grader = join(book.root, 'grader');
  const real = realpathSync(grader);
  rmSync(grader);
  cpSync(real, grader, { recursive: true, filter: (path) => !relative(real, path).includes('node_modules') });
  const files = glob.sync('grader/legacy/**/*.ts', { cwd: book.root, ignore: ['**/*.test.ts'] });
  const exported = exportedNames(book.root, Object.fromEntries(files.map((file) => [file, file])));
  for (const [file, names] of Object.entries(exported)) book.write(file, names.map(loggingExport).join(''));
  const { findBundle } = (await import(pathToFileURL(join(grader, 'bin/bundle.js')).href)) as {
    findBundle: (root: string) => Promise<string>;
  };
  return findBundle(book.root);
}

const bundle = await bundleWithoutLegacy();
const { grade } = gradeIn({ ...book, bundle, cli: join(bundle, 'cli.js') });
for (const id of new Set(labelledDrafts.map(({ task }) => task))) copyTask(book, id);
cpSync(join(import.meta.dirname, '../../tasks/shared-mistakes'), join(book.root, 'tasks/shared-mistakes'), {
  recursive: true,
});
const { tasks } = await discover(book.root);

beforeEach(() => {
  book.write(LOG, '');
  rmSync(join(book.root, '.grade'), { recursive: true, force: true });
});

test.for(sample(tasks))('$id is graded, explained and reported without legacy code', async (task) => {
  const { id, submission, manifest } = task;
  const draft = labelledDrafts.find((one) => one.task === id)?.source;
  cpSync(draft && 'file' in draft ? draft.file : expect.fail(`${id} has no draft.`), submission);
  const failing = [
    await grade(id),
    await grade('hint', id, '--all'),
    await grade('report', id, '--html', '--markdown'),
  ];
  cpSync(join(book.root, solutionFolder(id), manifest.file), submission);
  const passing = await grade(id, '--seeds', '1');
  expect(read(LOG)).toBe('');
  expect([...failing, passing].map(({ code }) => code)).toEqual([1, 0, 0, 0]);
});

test("a course's suite that calls legacy code is noticed", async () => {
  const suite = 'tasks/task-03-commitment/hidden/unit.test.ts';
  const shipped = read(suite);
  book.write(suite, `${shipped}\nimport { judgeCallByCall } from '#harness/suite';\njudgeCallByCall([]);\n`);
  await grade('task-03');
  book.write(suite, shipped);
  expect(read(LOG)).toContain('judgeCallByCall');
});
