import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fakeFailure } from '../../testing/fake-failure.ts';
import { diagramOf } from '../report/diagram/diagram-of.ts';
import { saveWithDiagrams } from '../../apps/cli/actions/save-result.ts';
import { readLastRun } from './last-run.ts';
import type { RunResult, TaskResult, TestResult } from '../../grading/results/model.ts';
import { exampleTrace } from '../../testing/example-run.ts';
import { scratchFolder } from '../../testing/scratch.ts';

const failing: TestResult = {
  name: 'a',
  suite: 'cluster',
  source: 'Raft §5',
  points: 2,
  verdict: 'fail',
  failure: fakeFailure({
    summary: 'LC broken',
    rule: { id: 'LC', name: 'Leader Completeness', source: 'Raft §5.4' },
    seed: 7,
    trace: [1, 2, 3],
  }),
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
  expect(await readLastRun(root, 'task-01-a')).toMatchObject({ reason: 'not-graded' });
  expect(await saveWithDiagrams(root, result('task-01-a', { points: 1 }))).toBeNull();
  expect(await saveWithDiagrams(root, result('task-01-a'))).toBeNull();
  expect(await saveWithDiagrams(root, result('task-02-b'))).toBeNull();
  const { trace: _, ...failure } = failing.failure ?? { summary: '' };
  const { result: saved } = await readLastRun(root, 'task-01-a');
  expect(saved).toEqual({ ...result('task-01-a').tasks[0], tests: [{ ...failing, failure }] });
  expect(readdirSync(join(root, '.grade/last')).sort()).toEqual(['task-01-a.json', 'task-02-b.json']);
});

test('saves a failing run as a diagram', async () => {
  const root = scratchFolder();
  const failure = { summary: 'LC broken', trace: exampleTrace() };
  await saveWithDiagrams(root, result('task-01-a', { tests: [{ ...failing, failure: fakeFailure(failure) }] }));
  const [saved] = (await readLastRun(root, 'task-01-a')).result?.tests ?? [];
  expect(saved?.failure).toEqual({ kind: 'abort', summary: 'LC broken' });
  expect(saved?.diagram).toEqual(diagramOf(fakeFailure(failure)));
  expect(saved?.diagram?.rows).toHaveLength(5);
});

test('does not overwrite the last result with an unjudged one', async () => {
  const root = scratchFolder();
  await saveWithDiagrams(root, result('task-01-a'));
  for (const verdict of ['grader-error', 'not-run'] as const) {
    await saveWithDiagrams(root, result('task-01-a', { tests: [{ ...failing, verdict }], points: 5 }));
  }
  expect((await readLastRun(root, 'task-01-a')).result?.points).toBe(0);
});

/** Saves a result, and returns a function that reads it after an edit of its text. */
async function savedAndEdited(overrides: Partial<TaskResult> = {}) {
  const root = scratchFolder();
  await saveWithDiagrams(root, result('task-01-a', overrides));
  const file = join(root, '.grade/last/task-01-a.json');
  const good = readFileSync(file, 'utf8');
  return (pattern: string | RegExp, replacement: string) => {
    expect(good).toMatch(pattern);
    writeFileSync(file, good.replace(pattern, replacement));
    return readLastRun(root, 'task-01-a');
  };
}

test('tells a damaged file from one in a later format', async () => {
  const edited = await savedAndEdited();
  const damages = [
    [/^[^]*/, ''],
    [/^[^]*/, 'null'],
    [/"tests"[^]*/, ''],
    ['task-01-a', 'task-02-b'],
    ['"tests":[', '"tests":[3,'],
    ['"summary":"LC broken",', ''],
  ] as const;
  for (const [pattern, text] of damages) expect(await edited(pattern, text), text).toMatchObject({ reason: 'damaged' });
  expect(await edited('"version":1', '"version":2')).toMatchObject({ reason: 'later-format' });
});

test('an invalid optional part costs only that part', async () => {
  const edited = await savedAndEdited();
  const { diagnoses: _, ...whole } = (await edited('{', '{')).result as TaskResult;
  expect((await edited('"diagnoses":[]', '"diagnoses":[{}]')).result).toEqual(whole);
  const failureAfter = async (pattern: string, text: string) => (await edited(pattern, text)).result?.tests[0]?.failure;
  expect(await failureAfter('"name":"Leader Completeness",', '')).toEqual({
    kind: 'abort',
    summary: 'LC broken',
    seed: 7,
  });
  for (const part of ['"playable":{"runSetup":{"servers":0},"schedule":[]}', '"path":{}', '"frame":null', '"rows":[3]'])
    expect(await failureAfter('"seed":7', `"seed":7,${part}`), part).toEqual(whole.tests[0]?.failure);
});

test('leaves out a diagram with a damaged row', async () => {
  const edited = await savedAndEdited();
  const diagramWith = async (row: object) => {
    const diagram = JSON.stringify({ nodes: [], eras: [], rows: [row], arrows: [], partitions: [] });
    return (await edited('"runs":1', `"runs":1,"diagram":${diagram}`)).result?.tests[0]?.diagram;
  };
  expect(await diagramWith({ label: 'starts', lines: [] })).toBeDefined();
  expect(await diagramWith({ label: 'starts' })).toBeUndefined();
});

test('keeps a failing run with more nodes than a learner can choose', async () => {
  const failure = { summary: 'No value is chosen', playable: { runSetup: { servers: 13, clients: 31 }, schedule: [] } };
  const edited = await savedAndEdited({ tests: [{ ...failing, failure: fakeFailure(failure) }] });
  expect((await edited('{', '{')).result?.tests[0]?.failure).toEqual(fakeFailure(failure));
});

test('opens a result of another version whole, and marks it', async () => {
  const edited = await savedAndEdited();
  const { result: current } = await edited('{', '{');
  const version = /"workbookVersion":"[^"]*",/;
  expect(current).not.toHaveProperty('otherVersion');
  expect((await edited(version, '')).result).toEqual({ ...current, otherVersion: 'earlier' });
  expect((await edited(version, '"workbookVersion":"1.1.12",')).result?.otherVersion).toBe('earlier');
  expect((await edited(version, '"workbookVersion":"10.0.0",')).result?.otherVersion).toBe('later');
});

test('reports a file that cannot be written or read as that', async () => {
  const root = scratchFolder();
  mkdirSync(join(root, '.grade'));
  writeFileSync(join(root, '.grade/last'), '');
  expect((await saveWithDiagrams(root, result('task-01-a')))?.sentence).toMatch(
    /not saved for `grade hint`: .*task-01-a.json can't be written/,
  );
  expect(await readLastRun(root, 'task-01-a')).toMatchObject({ reason: 'unwritable', code: 'ENOTDIR' });
  rmSync(join(root, '.grade/last'));
  mkdirSync(join(root, '.grade/last/task-01-a.json'), { recursive: true });
  expect(await readLastRun(root, 'task-01-a')).toMatchObject({ reason: 'unreadable', code: 'EISDIR' });
});
