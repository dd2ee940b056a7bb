import { spawn } from 'node:child_process';
import { copyFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { JsonTestResults } from 'vitest/node';
import { gradeIn } from '../../testing/cli/grade-in.ts';
import type { RunResult } from '../../grading/results/model.ts';
import { titleOf } from '../../grading/results/test-title.ts';
import { copyTask } from '../../testing/copy-task.ts';
import { scratchFolder } from '../../testing/scratch.ts';
import { emptyWorkbook } from '../../testing/workbook.ts';

const book = emptyWorkbook();
const { grade, finish } = gradeIn(book);
copyTask(book, 'task-03-commitment', /^finds the highest|by counting its copies|a later leader replaces/);
copyFileSync(join(import.meta.dirname, '../../../vitest.config.ts'), join(book.root, 'vitest.config.ts'));
const FILE = 'tasks/task-03-commitment/commitment.ts';
const read = (path: string) => readFileSync(join(book.root, path), 'utf8');
const starter = read(FILE);
const reference = read('solutions/task-03-commitment/commitment.ts');
const withFirstLine = (statement: string) => reference.replace('  const quorumIndex =', `  ${statement}\n$&`);
const faulty = reference.replace('termAt(quorumIndex) !== currentTerm', 'false');

function startVitest(...args: string[]) {
  const inherited = Object.entries(process.env).filter(([name]) => !name.startsWith('VITEST'));
  const child = spawn(process.execPath, ['node_modules/vitest/vitest.mjs', ...args], {
    cwd: book.root,
    env: { ...Object.fromEntries(inherited), NO_COLOR: '1' },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  onTestFinished(() => void child.kill());
  return child;
}

async function runVitest(...args: string[]) {
  const report = join(scratchFolder(), 'report.json');
  const { code } = await finish(
    startVitest('run', 'tasks/task-03', '--reporter=json', '--outputFile', report, ...args),
  );
  const { testResults } = JSON.parse(readFileSync(report, 'utf8')) as JsonTestResults;
  const tests = testResults.flatMap(({ assertionResults }) => assertionResults);
  return { code, statuses: Object.fromEntries(tests.map(({ title, status }) => [title, status])) };
}

test('-t runs only the matching test, and nothing is saved', async () => {
  book.write(FILE, faulty);
  const { code, statuses } = await runVitest('-t', 'finds the highest');
  expect(Object.values(statuses).sort()).toEqual(['passed', 'skipped', 'skipped']);
  expect(code).toBe(0);
  expect(existsSync(join(book.root, '.grade'))).toBe(false);
});

test.each([
  ['the starter', starter],
  ['a bug', faulty],
  ['an endless loop', withFirstLine('for (;;);')],
  ['a syntax error', withFirstLine('const = ;')],
])('gives the same titles and verdicts as grade for %s', async (_, code) => {
  book.write(FILE, code);
  const { tasks } = JSON.parse((await grade('3', '--json')).out) as RunResult;
  const verdicts = tasks[0]?.tests.map((one) => [titleOf(one), one.verdict === 'pass' ? 'passed' : 'failed'] as const);
  expect(await runVitest()).toEqual({ code: 1, statuses: Object.fromEntries(verdicts ?? []) });
});

test("lists each test at its line, without loading the learner's file", async () => {
  book.write(FILE, `for (;;);\n${reference}`);
  const { out } = await finish(startVitest('list', 'tasks/task-03', '--includeTaskLocation', '--json'));
  const listed = JSON.parse(out) as { name: string; file: string; location: { line: number } }[];
  expect(listed).toHaveLength(3);
  for (const { name, file, location } of listed)
    expect(readFileSync(file, 'utf8').split('\n')[location.line - 1]).toContain(name);
});

test('watch mode explains a failure, and runs again when the learner saves', async () => {
  book.write(FILE, faulty);
  const child = startVitest('--watch', 'tasks/task-03');
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk: Buffer) => (output += chunk.toString()));
  await expect.poll(() => output).toContain('Watching for file changes');
  expect(output).toMatch(/returned \d+\D+\d+[^]*commitment\.ts:\d+/);
  expect(output).toMatch(/npx grade replay task-03 --seed \d+ --test "does not commit an older"/);
  book.write(FILE, reference);
  await expect.poll(() => output).toMatch(/Tests +3 passed/);
});
