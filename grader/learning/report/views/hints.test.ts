import { expect, test } from 'vitest';
import type { Task, TaskResult, TaskStep, TestResult } from '../../../grading/results/model.ts';
import { fakeFailure, type FailureFields } from '../../../testing/fake-failure.ts';
import { hintedStep } from './hints.ts';

const steps: readonly TaskStep[] = [
  { title: 'Check', functions: ['receive'] },
  { title: 'Store', functions: ['receive'] },
  { title: 'Keep', functions: ['receive'], replaces: [2] },
  { title: 'Commit', functions: ['receive'] },
  { title: 'Report', functions: ['report'] },
];

/** How many rows of a table fail, for the file and for the previous step's checkpoint, and in which field. */
type Table = readonly [step: number, failing: number, atCheckpoint?: number, field?: string];

function testOf([step, failing, atCheckpoint, field = 'log']: Table, i: number, faulty: string): TestResult {
  const failure: FailureFields = {
    summary: 'It is wrong.',
    rows: Array.from({ length: failing }, (_, row) => ({ name: `row ${row}`, mismatch: { kind: 'state', field } })),
    place: { kind: 'function', proof: 'trial', function: faulty },
  };
  return {
    name: `test ${i}`,
    step,
    suite: 'unit',
    source: '',
    points: 1,
    runs: 0,
    events: 0,
    ...(failing > 0 ? { verdict: 'fail', failure: fakeFailure(failure) } : { verdict: 'pass' }),
    ...(atCheckpoint !== undefined && { beforeStep: atCheckpoint > 0 ? { rows: atCheckpoint, digest: 'x' } : {} }),
  };
}

/** The first table is the counterexample. */
function stepFor(tables: readonly Table[], fields: Partial<TaskResult> = {}, lesson = steps): number | undefined {
  const tests = tables.map((table, i) => testOf(table, i, 'receive'));
  const result = { task: 'task-01-a', title: '', file: 'a.ts', points: 0, maxPoints: 1, counterexample: 'test 0' };
  return hintedStep({ ...result, steps: lesson, tests, ...fields }, { manifest: { steps: lesson } } as Task)?.number;
}

const shown: Table = [2, 4];
const unchanged: Table = [3, 3, 3];
const fewerRows: Table = [3, 1, 3];
const nowPasses: Table = [3, 0, 2];
const nowFails: Table = [3, 2, 0];
const otherField: Table = [3, 1, 3, 'term'];
const laterPasses: Table = [4, 0, 2];

test.each<[string, readonly Table[]]>([
  ['the step that replaces it fails as the checkpoint does', [unchanged]],
  ['only one test of that step ends better', [fewerRows]],
  ['that step also fails a test that the checkpoint passes', [fewerRows, nowPasses, nowFails]],
  ['only a step that adds to its code is done', [unchanged, laterPasses]],
])('the failing step is hinted if %s', (_, later) => {
  expect(stepFor([shown, ...later])).toBe(2);
});

test('a begun step that replaces the code is hinted, if it gets the same thing wrong', () => {
  expect(stepFor([shown, fewerRows, nowPasses])).toBe(3);
  expect(stepFor([shown, fewerRows, laterPasses])).toBe(3);
  expect(stepFor([shown, unchanged], { reachedStep: 3 })).toBe(3);
});

test('no step is hinted if the code is replaced, but nothing shows that the new code is wrong', () => {
  expect(stepFor([shown, nowPasses])).toBeUndefined();
  expect(stepFor([shown, otherField, nowPasses])).toBeUndefined();
});

test("passing the lesson's example is enough to show that a step is begun", () => {
  const lesson = steps.map((step, i) => (i === 2 ? { ...step, example: 'test 1' } : step));
  expect(stepFor([shown, nowPasses, unchanged])).toBe(2);
  expect(stepFor([shown, nowPasses, unchanged], {}, lesson)).toBe(3);
});

test('a step whose code is still in effect is hinted, however many later steps pass', () => {
  expect(stepFor([[1, 2], nowPasses, laterPasses])).toBe(1);
});

test('a faulty function of earlier steps gives a step only if the code of just one is in effect', () => {
  const failure: readonly Table[] = [[5, 1]];
  expect(stepFor(failure)).toBeUndefined();
  const rewritten = steps.map((step, i) => (i === 3 ? { ...step, replaces: [1, 3] } : step));
  expect(stepFor(failure, {}, rewritten)).toBe(4);
});
