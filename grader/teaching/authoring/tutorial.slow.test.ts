import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { gradeIn } from '../../testing/cli/grade-in.ts';
import { sandboxForTests } from '../../testing/isolate/sandbox-for-tests.ts';
import { toolkitIn } from '../../grading/runner/toolkit.ts';
import { emptyWorkbook, realBundle, type FixtureWorkbook } from '../../testing/workbook.ts';
import { copyTask } from '../../testing/copy-task.ts';
import { workbookWithProtocol } from '../../testing/workbook-with-protocol.ts';
import type { RunResult } from '../../grading/results/model.ts';
import type { TaskCheck } from './check.ts';

const repository = fileURLToPath(new URL('../../..', import.meta.url));
const task = 'tasks/task-03-commitment';

interface FileStep {
  path: string;
  text: string;
}
type TutorialStep = FileStep | { args: string[]; failure: string | undefined };

/** A code block with its path in the sentence above it, or an indented command with the failure that it announces. */
const STEP =
  /`(?<path>(?:tasks|solutions|grader)\/[^`]+\.\w+|wrong\.ts)`.*\n\n```\w+\n(?<text>[^]*?)^```|^ {4}npx grade (?<command>[^#\n]+)(?:# fails: (?<failure>.+))?/gm;

const tutorial = readFileSync(join(repository, 'grader/docs/AUTHORING.md'), 'utf8');
const [, ...sections] = tutorial.split(/^## /m);
const [hinting = '', extending = '', handler = '', addingMistake = '', newTask = '', elective = '', protocol = ''] =
  sections;

function stepsOf(section: string): readonly TutorialStep[] {
  return [...section.matchAll(STEP)].map(({ groups = {} }) => {
    const { path, text = '', command = '', failure } = groups;
    const args = command.match(/"[^"]*"|\S+/g)?.map((word) => word.replaceAll('"', '')) ?? [];
    return path === undefined ? { args, failure } : { path, text };
  });
}

test('every command and code block of the tutorial is a step that these tests run', () => {
  const count = (pattern: RegExp) => tutorial.match(pattern)?.length ?? 0;
  expect(sections.flatMap(stepsOf)).toHaveLength(count(/^ +npx /gm) + count(/^```\w/gm));
});

test("the tutorial's code passes the format check", () => {
  for (const step of sections.flatMap(stepsOf)) {
    if (!('path' in step) || !step.path.endsWith('.ts')) continue;
    const args = ['node_modules/oxfmt/bin/oxfmt', '--stdin-filepath', step.path];
    expect(execFileSync(process.execPath, args, { cwd: repository, input: step.text }).toString()).toBe(step.text);
  }
});

/** Writes the steps' files, and expects each command to end as the tutorial says. */
async function follow(book: FixtureWorkbook, steps: readonly TutorialStep[]): Promise<void> {
  const { grade } = gradeIn(book);
  for (const step of steps) {
    if ('path' in step) {
      book.write(step.path, step.text);
      continue;
    }
    const { code, out, err } = await grade(...step.args);
    const withoutProgress = err.replaceAll(/^\[\d+\/\d+\] .*\n/gm, '');
    expect([code, withoutProgress], `${step.args.join(' ')}\n${out}`).toEqual([step.failure ? 1 : 0, '']);
    expect(out.toLowerCase()).toContain(step.failure ?? '');
  }
}

test('the tutorial creates a task and an elective', () =>
  follow(emptyWorkbook(), [newTask, elective].flatMap(stepsOf)));

/** Runs the compiler of `npm run types` on the steps' files and what they import. */
function expectTypesToPass(book: FixtureWorkbook, steps: readonly TutorialStep[]): void {
  const files = steps.flatMap((step) => ('path' in step && step.path.endsWith('.ts') ? step.path : []));
  book.write('tutorial.json', JSON.stringify({ extends: './tsconfig.json', include: [], files }));
  const tsc = join(repository, 'node_modules/typescript/bin/tsc');
  const { status, stdout } = spawnSync(process.execPath, [tsc, '-p', 'tutorial.json'], {
    cwd: book.root,
    encoding: 'utf8',
  });
  expect([stdout, status]).toEqual(['', 0]);
}

test("the tutorial's test of a handler has the right types, and catches the bug that it is about", async () => {
  const book = emptyWorkbook();
  copyTask(book, 'task-02-log-matching', /rejects stale leaders/);
  const steps = stepsOf(handler);
  await follow(book, steps);
  expectTypesToPass(book, steps);

  const reference = readFileSync(join(repository, 'solutions/task-02-log-matching/log-matching.ts'), 'utf8');
  book.write('tasks/task-02-log-matching/log-matching.ts', reference.replace(', lastVerified)', ')'));
  const { out } = await gradeIn(book).grade('task-02', '--json');
  const failed = (JSON.parse(out) as RunResult).tasks[0]?.tests.filter(({ verdict }) => verdict === 'fail');
  expect(failed).toMatchObject([{ name: 'commits only verified entries' }]);
}, 300_000);

test('the tutorial adds a protocol', async () => {
  const steps = stepsOf(protocol);
  const isInGrader = (step: TutorialStep): step is FileStep => 'path' in step && step.path.startsWith('grader/');
  // The grader is built once, so its files come first.
  const [source, registration] = steps.filter(isInGrader) as [FileStep, FileStep];
  expect(registration.path).toBe('grader/protocols/all.ts');
  const book = await workbookWithProtocol(registration.text, ({ write }) => write(source.path, source.text));
  await follow(
    book,
    steps.filter((step) => !isInGrader(step)),
  );
  expectTypesToPass(book, steps);
}, 300_000);

/** Adds the entries that the tutorial shows for a `mutants.ts` to those of the shipped file. */
function withShippedMutants(step: TutorialStep): TutorialStep {
  if (!('path' in step) || !step.path.endsWith('/mutants.ts')) return step;
  const entries = step.text.match(/^ .*\n/gm)?.join('') ?? '';
  const shipped = readFileSync(join(repository, step.path), 'utf8');
  return { ...step, text: shipped.replace(/^export const mutants\b.*\[\n/m, (start) => start + entries) };
}

test("the tutorial adds a mistake to a shipped task's catalogue", async () => {
  const book = emptyWorkbook();
  cpSync(join(repository, 'tasks'), join(book.root, 'tasks'), { recursive: true });
  await follow(book, stepsOf(addingMistake).map(withShippedMutants));
  const outcomes = readFileSync(join(book.root, 'solutions/task-03-commitment/mutant-outcomes.json'), 'utf8');
  expect(JSON.parse(outcomes)).toHaveProperty('L3-ONE-MORE');
}, 600_000);

const sandbox = await sandboxForTests(toolkitIn(realBundle()).host);

test.runIf(sandbox)(
  'the tutorial adds a hint and a test to a shipped task',
  async () => {
    const book = emptyWorkbook();
    cpSync(join(repository, task), join(book.root, task), { recursive: true });
    cpSync(join(repository, 'tasks/glossary.md'), join(book.root, 'tasks/glossary.md'));
    book.write(`${task}/README.md`, '# A lesson without links to other tasks\n');
    // Keep only the unit suite: it is enough to diagnose this mistake, and the other suites are checked elsewhere.
    const manifest = JSON.parse(readFileSync(join(repository, task, 'task.json'), 'utf8')) as {
      tests: { suite: string; points: number }[];
      reaches: string[];
    };
    const tests = manifest.tests.filter(({ suite }) => suite === 'unit');
    const missing = 20 - tests.reduce((sum, { points }) => sum + points, 0);
    book.write(
      `${task}/task.json`,
      JSON.stringify({
        ...manifest,
        needs: [],
        reaches: [],
        checkpoints: false,
        tests: tests.map((one, i) => (i === 0 ? { ...one, points: one.points + missing } : one)),
      }),
    );
    for (const unneeded of [
      `${task}/mistakes`,
      `${task}/hidden/cluster.test.ts`,
      `${task}/hidden/exhaustive.test.ts`,
      'solutions/task-03-commitment/mutants.ts',
    ])
      rmSync(join(book.root, unneeded), { recursive: true });
    const steps = [...stepsOf(hinting), ...stepsOf(extending)];
    const check = steps.findLast((step) => 'args' in step);
    await follow(book, steps.slice(0, -1));

    const { grade } = gradeIn(book);
    const { out, err } = await grade(...(check?.args ?? []), '--json');
    expect(err).toBe('');
    const { problems, warnings, tasks } = JSON.parse(out) as {
      warnings: string[];
      problems: string[];
      tasks: TaskCheck[];
    };
    expect([...problems, ...warnings, ...tasks.flatMap((one) => one.problems)]).toEqual([]);
    expect(tasks[0]?.designs.length).toBeGreaterThan(1);
    expect(new Set(tasks[0]?.designs.map(({ points }) => points))).toEqual(new Set([22]));
    expect(tasks[0]?.mutants).toMatchObject([{ mistake: 'OURS-SUM', named: 'OURS-SUM' }]);
    expect(tasks[0]?.mutants[0]?.killedBy).toContain('our-seven');

    book.write(`${task}/commitment.ts`, readFileSync(join(book.root, 'wrong.ts'), 'utf8'));
    expect((await grade('task-03')).out).toContain('Most likely: the indices are added up');
  },
  600_000,
);

test.runIf(sandbox)(
  "the handler's row with a log as screens print it gives no mark, in the sandbox too",
  async () => {
    const book = emptyWorkbook();
    copyTask(book, 'task-02-log-matching', /rejects stale leaders/);
    for (const step of stepsOf(handler))
      if ('path' in step) book.write(step.path, step.text.replace('logOf(1, 1, 2, 2, 2)', '[1, 1, 2, 2, 2]'));
    const { code, out, err } = await gradeIn(book).grade('task-02', '--isolated');
    expect(out + err).toContain('logOf(');
    expect(code).toBe(3);
  },
  300_000,
);
