import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { gradeIn } from '../../testing/cli/grade-in.ts';
import { sandboxForTests } from '../../testing/isolate/sandbox-for-tests.ts';
import { toolkitIn } from '../../grading/runner/toolkit.ts';
import { emptyWorkbook, realBundle, type FixtureWorkbook } from '../../testing/workbook.ts';
import type { TaskCheck } from './check.ts';

const repository = fileURLToPath(new URL('../../..', import.meta.url));
const task = 'tasks/task-03-commitment';

type TutorialStep = { path: string; text: string } | { args: string[]; failure: string | undefined };

/** A code block with its path in the sentence above it, or an indented command with the failure that it announces. */
const STEP =
  /`(?<path>(?:tasks|solutions)\/[^`]+\.\w+|wrong\.ts)`.*\n\n```\w+\n(?<text>[^]*?)^```|^ {4}npx grade (?<command>[^#\n]+)(?:# fails: (?<failure>.+))?/gm;

const tutorial = readFileSync(join(repository, 'grader/docs/AUTHORING.md'), 'utf8');
const [, ...sections] = tutorial.split(/^## /m);
const [hinting = '', extending = '', addingMistake = '', ...creating] = sections;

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

test('the tutorial creates a task and an elective', () => follow(emptyWorkbook(), creating.flatMap(stepsOf)));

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
