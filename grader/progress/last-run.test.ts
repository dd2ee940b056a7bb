import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { diagramOf } from '../report/diagram/diagram-of.ts';
import { saveWithDiagrams } from '../cli/actions/save-result.ts';
import { readLastRun } from './last-run.ts';
import type { RunResult, TaskResult, TestResult } from '../results/model.ts';
import { exampleTrace } from '../testing/example-run.ts';
import { scratchFolder } from '../testing/scratch.ts';

const failing: TestResult = {
  name: 'a',
  suite: 'cluster',
  source: 'Raft §5',
  points: 2,
  verdict: 'fail',
  failure: {
    summary: 'LC broken',
    rule: { id: 'LC', name: 'Leader Completeness', source: 'Raft §5.4' },
    seed: 7,
    trace: [1, 2, 3],
  },
  runs: 1,
  events: 9,
};

function result(task: string, overrides: Partial<TaskResult> = {}): RunResult {
  const one = {
    task,
    title: 'T',
    file: 'tasks/f.ts',
    tests: [failing],
    diagnoses: [],
    points: 0,
    maxPoints: 2,
    ...overrides,
  };
  return { firstSeed: 1, seeds: null, tasks: [one] };
}

test("saves each task's last result without traces", async () => {
  const root = scratchFolder();
  expect(await readLastRun(root, 'task-01-a')).toBeNull();
  expect(await saveWithDiagrams(root, result('task-01-a', { points: 1 }))).toBeNull();
  expect(await saveWithDiagrams(root, result('task-01-a'))).toBeNull();
  expect(await saveWithDiagrams(root, result('task-02-b'))).toBeNull();
  const { trace: _, ...failure } = failing.failure ?? { summary: '' };
  const { result: saved } = (await readLastRun(root, 'task-01-a')) ?? {};
  expect(saved).toEqual({ ...result('task-01-a').tasks[0], tests: [{ ...failing, failure }] });
  expect(readdirSync(join(root, '.grade/last')).sort()).toEqual(['task-01-a.json', 'task-02-b.json']);
});

test('saves a failing run as a diagram', async () => {
  const root = scratchFolder();
  const failure = { summary: 'LC broken', trace: exampleTrace() };
  await saveWithDiagrams(root, result('task-01-a', { tests: [{ ...failing, failure }] }));
  const [saved] = (await readLastRun(root, 'task-01-a'))?.result.tests ?? [];
  expect(saved?.failure).toEqual({ summary: 'LC broken' });
  expect(saved?.diagram).toEqual(diagramOf(failure));
  expect(saved?.diagram?.moments).toHaveLength(5);
});

test('does not overwrite the last result with an unjudged one', async () => {
  const root = scratchFolder();
  await saveWithDiagrams(root, result('task-01-a'));
  for (const verdict of ['grader-error', 'not-run'] as const) {
    await saveWithDiagrams(root, result('task-01-a', { tests: [{ ...failing, verdict }], points: 5 }));
  }
  expect((await readLastRun(root, 'task-01-a'))?.result.points).toBe(0);
});

test('ignores a corrupt file or one of another version', async () => {
  const root = scratchFolder();
  await saveWithDiagrams(root, result('task-01-a'));
  const file = join(root, '.grade/last/task-01-a.json');
  const good = readFileSync(file, 'utf8');
  const garbage = [
    '',
    'null',
    good.slice(0, 40),
    good.replace('"version":1', '"version":2'),
    good.replace('task-01-a', 'task-02-b'),
    good.replace('"tests":[', '"tests":[3,'),
    good.replace('"diagnoses":[]', '"diagnoses":[{}]'),
    good.replace('"name":"Leader Completeness",', ''),
    good.replace('"summary":"LC broken",', ''),
  ];
  for (const text of garbage) {
    expect(text).not.toBe(good);
    writeFileSync(file, text);
    expect(await readLastRun(root, 'task-01-a'), text).toBeNull();
  }
  await saveWithDiagrams(root, result('task-01-a'));
  expect(readFileSync(file, 'utf8')).toBe(good);
});

test('returns an error message if the file cannot be written', async () => {
  const root = scratchFolder();
  mkdirSync(join(root, '.grade'));
  writeFileSync(join(root, '.grade/last'), '');
  expect((await saveWithDiagrams(root, result('task-01-a')))?.sentence).toMatch(
    /not saved for `grade hint`: .*task-01-a.json can't be written/,
  );
});
