import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fakeFailure } from '../../testing/fake-failure.ts';
import type { LoadedMistake } from './load-mistakes.ts';
import { diagnose } from './diagnose.ts';
import type { RunResult, TaskResult } from '../results/model.ts';
import { scratchFolder } from '../../testing/scratch.ts';

const root = scratchFolder();
writeFileSync(join(root, 'part.ts'), 'export function f(list: number[]) {\n  return list.sort();\n}\n');
writeFileSync(join(root, 'deep.ts'), `export const f = ${'('.repeat(20_000)}1${')'.repeat(20_000)};\n`);

function makeMistake(id: string, task: string | null): LoadedMistake {
  return {
    id,
    title: 'a title',
    symptom: 's',
    why: 'w',
    fix: 'f',
    hints: ['q', 'r', 'x'],
    source: 'Raft §5.3',
    signals: [{ kind: 'test', weight: 3, says: 'a test failed', seen: ({ failed }) => failed('a') }],
    task,
    file: 'f',
  };
}

function taskResult(file: string, verdict: 'pass' | 'fail' = 'fail'): TaskResult {
  const testResult = { name: 'a', suite: 'unit', source: 's', points: 1, verdict, runs: 1, events: 1 };
  const tests = [verdict === 'pass' ? testResult : { ...testResult, failure: fakeFailure({ summary: 's' }) }];
  return { task: 'task-01-x', title: 't', file, tests, points: 0, maxPoints: 1 };
}

const run = (...tasks: TaskResult[]): RunResult => ({ firstSeed: 1, seeds: null, tasks });
const mistakes = [makeMistake('A', 'task-01-x'), makeMistake('B', 'task-02-y'), makeMistake('G', null)];

test("considers only the task's own mistakes and the shared ones", async () => {
  const result = await diagnose(run(taskResult('part.ts')), { root, mistakes });
  expect(result.tasks[0]?.diagnoses?.map(({ mistake }) => mistake)).toEqual(['A', 'G']);
  expect(result.tasks[0]?.diagnoses?.[0]?.signals).toEqual([{ kind: 'test', says: 'a test failed' }]);
});

test('excludes mistakes that cannot affect the function at fault', async () => {
  const task = taskResult('part.ts');
  const withCause = {
    ...task,
    tests: task.tests.map((testResult) => ({
      ...testResult,
      failure: fakeFailure({ summary: 's', cause: { function: 'onReply' } }),
    })),
  };
  const catalogue = [
    { ...makeMistake('A', null), affects: ['onReply'] },
    { ...makeMistake('B', null), affects: ['onRequest'] },
    makeMistake('C', null),
  ];
  const result = await diagnose(run(withCause, task), { root, mistakes: catalogue });
  expect(result.tasks.map(({ diagnoses }) => diagnoses?.map(({ mistake }) => mistake))).toEqual([
    ['A', 'C'],
    ['A', 'B', 'C'],
  ]);
});

test.each(['gone.ts', 'deep.ts'])('uses only evidence from the run when %s cannot be read or parsed', async (file) => {
  const result = await diagnose(run(taskResult(file)), { root, mistakes });
  expect(result.tasks[0]?.diagnoses?.[0]?.signals).toEqual([{ kind: 'test', says: 'a test failed' }]);
});

test('gives a passing task no diagnosis and leaves the other fields unchanged', async () => {
  const before = run(taskResult('part.ts', 'pass'), taskResult('part.ts'));
  const result = await diagnose(before, { root, mistakes });
  expect(result.tasks[0]?.diagnoses).toEqual([]);
  expect(result.tasks.map(({ diagnoses: _, ...rest }) => rest)).toEqual([
    before.tasks[0],
    { ...before.tasks[1], counterexample: 'a' },
  ]);
});

test('blames hidden state on the function that mutates the variable, if only one does', async () => {
  const readerSource = 'export function digest() {\n  return `${seen}`;\n}\n';
  writeFileSync(
    join(root, 'one.ts'),
    `let seen = 0;\n${readerSource}export const onVote = () => note();\nfunction note() {\n  seen++;\n}\n`,
  );
  writeFileSync(
    join(root, 'two.ts'),
    `let seen = 0;\n${readerSource}export const onVote = () => seen++;\nexport const onReply = () => seen--;\n`,
  );
  const failure = { summary: 's', finding: 'G-HIDDEN-STATE', cause: { function: 'digest' } };
  const hiddenStateResult = (file: string): TaskResult => ({
    ...taskResult(file),
    tests: taskResult(file).tests.map((testResult) => ({ ...testResult, failure: fakeFailure(failure) })),
  });
  const { tasks } = await diagnose(run(hiddenStateResult('one.ts'), hiddenStateResult('two.ts')), { root, mistakes });
  expect(tasks.map(({ cause }) => cause)).toMatchObject([
    { function: 'onVote', line: 5, did: 'changes seen (line 1), outside the state' },
    { function: 'digest', line: 2 },
  ]);
});
