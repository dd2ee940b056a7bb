import { cpSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { gradeIn } from '../../testing/cli/grade-in.ts';
import type { RunResult } from '../../grading/results/model.ts';
import { scratchFolder } from '../../testing/scratch.ts';
import { emptyWorkbook } from '../../testing/workbook.ts';

const book = emptyWorkbook();
const { grade, start, finish } = gradeIn(book);
const read = (path: string): string => readFileSync(join(book.root, path), 'utf8');
await grade('dev', 'new', 'one', '--number', '41');
await grade('dev', 'new', 'extra', '--elective');

const TASK_FILE = 'tasks/task-41-one/one.ts';
const FOLDER = 'tasks/electives/extra';
const FILE = `${FOLDER}/extra.ts`;
const [taskStarter, starter] = [read(TASK_FILE), read(FILE)];
const reference = read('solutions/electives/extra/extra.ts');
const halfRight = reference.replace('floor(servers.length / 2) + 1', 'ceil(servers.length / 2)');

beforeEach(() => {
  rmSync(join(book.root, '.grade'), { recursive: true, force: true });
  book.write(TASK_FILE, taskStarter);
  book.write(FILE, starter);
});

async function tasksIn(...args: string[]): Promise<readonly string[]> {
  return (JSON.parse((await grade(...args)).out) as RunResult).tasks.map(({ task }) => task);
}

test('authoring commands include an elective by default, and refuse names that are taken', async () => {
  expect(starter).toMatch(/^\/\/ Elective: Extra\n/);
  expect(await grade('dev', 'check')).toMatchObject({ code: 0, out: expect.stringContaining('extra') as string });
  expect((await grade('dev', 'starters', '--check')).out).toContain('2 of 2');
  for (const name of ['one', 'extra', 'watch', 'all', 'mistakes'])
    expect((await grade('dev', 'new', name, '--elective')).code, name).toBe(2);
  expect((await grade('dev', 'new', 'extra')).err).toContain('already exists');
});

test('an elective is suggested after the last task, and counts only where it is named', async () => {
  expect((await grade()).out).not.toContain('Electives to try');
  book.write(TASK_FILE, reference);
  book.write(FILE, reference);
  expect((await grade('all')).out).toMatch(/1 of 1 task done\.[^]*All tasks are solved\.\s+Electives to try: extra/);
  expect(JSON.parse((await grade('next', '--json')).out)).toMatchObject({ next: null, electives: [{ task: 'extra' }] });
  expect((await grade('next', 'extra')).out).toContain(FILE);
  expect(await tasksIn('all', 'extra', '--json')).toEqual(['task-41-one', 'extra']);
  expect(await tasksIn('report', '--format', 'json', '--out', '-')).toEqual(['task-41-one']);
  expect((await grade()).out).toMatch(/1 of 1 task done, 20 of 20 points[^]*Electives.*\n +✓ extra +Extra +20 of 20/);
  await grade('reset', 'all', '--yes');
  expect(read(FILE)).toBe(reference);
  await grade('reset', 'extra', '--yes');
  expect(read(FILE)).toBe(starter);
});

test("the page links to an elective's folder", async () => {
  book.write('tasks/glossary.md', '## Majority\n\nMore than half.\n\n- Tasks: [extra](electives/extra/README.md)\n');
  await grade('extra', '--html');
  const page = read('.grade/report.html');
  expect(page).toContain('0 of 1 task done, 0 of 20 points');
  expect(page).toContain('Tasks: <a href="#extra">Extra</a>');
  expect(page).not.toContain('tasks/extra');
});

test('hint and watch default to the elective that was graded last', async () => {
  book.write(FILE, halfRight);
  await grade('extra');
  expect((await grade('hint', '--all')).out).toContain('more than half');
  const child = start(['watch']);
  let out = '';
  child.stdout?.on('data', (chunk: Buffer) => (out += String(chunk)));
  const ended = finish(child);
  try {
    await expect.poll(() => out).toContain('10 of 20 points');
    book.write(FILE, reference);
    await expect.poll(() => out).toContain('0 of 1 task done, 1 of 1 elective done');
  } finally {
    child.kill();
    await ended;
  }
});

test("a cached result lasts until the elective's suite changes", async () => {
  book.write(FILE, reference);
  await grade('extra');
  expect((await grade('extra')).out).toContain('(cached)');
  book.write(`${FOLDER}/hidden/unit.test.ts`, `${read(`${FOLDER}/hidden/unit.test.ts`)}\n`);
  expect((await grade('extra')).out).not.toContain('(cached)');
});

test('a class is graded on an elective only if it is named', async () => {
  for (const file of [TASK_FILE, FILE]) book.write(`class/ada/${file}`, reference);
  await grade('class', 'class', '--out', 'marks', '--unsafe', '--tasks', 'all,extra');
  expect(read('marks/scores.csv')).toContain('"ada",40,20,20,');
  expect((await grade('class', 'class', '--out', 'core', '--unsafe')).code).toBe(0);
  expect(read('core/scores.csv')).not.toMatch(/extra|electives/);
});

test("a hand-out has the elective's starter, tests, hints and solution", async () => {
  for (const file of ['README.md', 'package-lock.json'])
    cpSync(join(import.meta.dirname, '../../..', file), join(book.root, file));
  const root = scratchFolder();
  const { code, err } = await grade('handout', root, '--solutions');
  expect(code).toBe(0);
  expect(err).toContain(`Warning: ${FOLDER}/README.md:3 `);
  symlinkSync(join(book.root, 'node_modules'), join(root, 'node_modules'), 'junction');
  const write = (path: string, text: string): void => writeFileSync(join(root, path), text);
  const learner = gradeIn({ ...book, root, write });
  await learner.grade();
  expect(readFileSync(join(root, FILE), 'utf8')).toBe(starter);
  write(FILE, halfRight);
  expect((await learner.grade('extra', '--json')).out).toContain('EXTRA-HALF');
  write(FILE, reference);
  expect((await learner.grade('extra')).code).toBe(0);
  expect((await learner.grade('solution', 'extra')).out).toContain('Math.floor');
});
