import { expect, test } from 'vitest';
import type { Task, TaskManifest, TestResult, Verdict } from '../../grading/results/model.ts';
import { fakeFailure } from '../../testing/fake-failure.ts';
import { checkTask, totalsOf, type TaskCheckInput } from './check.ts';
import type { GradedVariant, Variant } from './variant.ts';

const manifest: TaskManifest = {
  title: 'T',
  subtrack: 'S',
  difficulty: 'advanced',
  concepts: [],
  needs: [],
  file: 'part.ts',
  part: 'part',
  exports: [],
  tests: [],
};
const task: Task = { id: 'task-01-a', folder: '/book/tasks/task-01-a', manifest, submission: '/book/part.ts' };

/** Builds a graded variant with one test per verdict. The tests alternate between the `unit` and `cluster` suites. */
function gradedVariant(
  variant: Omit<Variant, 'task'>,
  verdicts: readonly Verdict[],
  overrides: Partial<GradedVariant> = {},
): GradedVariant {
  const tests = verdicts.map((verdict, i): TestResult => {
    const suite = i % 2 === 0 ? 'unit' : 'cluster';
    const failure = { summary: `seen in ${i}`, ...(variant.kind === 'starter' && { finding: 'NOT-WRITTEN' }) };
    return {
      name: `test ${i}`,
      suite,
      source: 'Raft §5',
      points: 10,
      verdict,
      runs: 1,
      events: 9,
      reach: { elections: i },
      ...(verdict !== 'pass' && { failure: fakeFailure(failure) }),
    };
  });
  const points = verdicts.filter((verdict) => verdict === 'pass').length * 10;
  const result = { task: task.id, title: 'T', file: 'part.ts', tests, points, maxPoints: verdicts.length * 10 };
  return { variant: { ...variant, task }, result, ...overrides };
}

const starter = gradedVariant({ kind: 'starter', design: 'starter' }, ['learner-error', 'learner-error']);
const reference = gradedVariant({ kind: 'reference', design: 'reference' }, ['pass', 'pass']);
const accepted = gradedVariant({ kind: 'accepted', design: 'other' }, ['pass', 'pass']);
const planted = { mistake: 'X', second: true, file: 'mutants.ts' };
const mistake = { id: 'X', title: '', task: task.id, file: 'x.ts', signals: [] };

/** A mutant of X, for which the report names `named`. */
function mutant(verdicts: readonly Verdict[], named: string | null): GradedVariant {
  const graded = gradedVariant({ kind: 'mutant', design: 'other', planted, mistake }, verdicts);
  const diagnoses = named === null ? [] : [{ mistake: named, title: '', signals: [] }];
  return { ...graded, result: { ...graded.result, diagnoses }, recognition: named === 'X' ? 'named' : 'missed' };
}

function taskInput(...variants: readonly GradedVariant[]): TaskCheckInput {
  return { task: task.id, title: 'T', host: 'realm', reaches: ['elections'], graded: variants };
}

const problems = (...variants: readonly GradedVariant[]): readonly string[] =>
  checkTask(taskInput(...variants)).problems;

test('reports no problems when designs pass and mutants are killed and diagnosed', () => {
  const check = checkTask(taskInput(starter, reference, accepted, mutant(['pass', 'fail'], 'X')));
  expect(check.problems).toEqual([]);
  expect(check.reached).toEqual({ elections: 1 });
  expect(check.mutants).toEqual([
    { mistake: 'X', second: true, design: 'other', killedBy: ['cluster'], recognition: 'named', named: 'X' },
  ]);
  expect(totalsOf([check, check])).toEqual({
    mutants: 2,
    killed: 2,
    named: 2,
    listed: 0,
    designs: 4,
    rejected: 0,
  });
});

test('requires an unnamed mutant to be killed, but not diagnosed', () => {
  const unnamedMutant = (verdicts: readonly Verdict[]): GradedVariant =>
    gradedVariant({ kind: 'unnamed-mutant', design: 'other', about: 'asks one too many' }, verdicts);
  const found = checkTask(taskInput(starter, reference, unnamedMutant(['fail', 'pass'])));
  expect(found.problems).toEqual([]);
  expect(found.unnamedMutants).toEqual([{ about: 'asks one too many', design: 'other', killedBy: ['unit'] }]);
  expect(found.mutants).toEqual([]);
  expect(problems(reference, unnamedMutant(['pass', 'pass']))).toEqual([
    expect.stringContaining('“asks one too many” in other survives'),
  ]);
});

test('requires a further mutant to be killed, and leaves it out of the diagnosis totals', () => {
  const further = (verdicts: readonly Verdict[]): GradedVariant =>
    gradedVariant({ kind: 'mutant', design: 'other', planted, isKillOnly: true }, verdicts);
  expect(checkTask(taskInput(reference, further(['fail', 'not-run'])))).toMatchObject({
    problems: [],
    mutants: [],
    undiagnosed: [{ mistake: 'X', killedBy: ['unit'] }],
  });
  expect(problems(reference, further(['pass', 'pass']))).toEqual([expect.stringContaining('survives')]);
  expect(problems(reference, further(['grader-error', 'not-run']))).toEqual([expect.stringContaining('no verdict')]);
});

test('reports a scenario that also fails with the reference only once', () => {
  const fault = { during: 'two elections', seed: 7, summary: 'Progress: S1 was to lead' };
  const faulty = [reference, accepted].map((one): GradedVariant => {
    const tests = one.result.tests.map((test, i) => (i === 0 ? { ...test, suiteFaults: [fault] } : test));
    return { ...one, result: { ...one.result, tests } };
  });
  expect(problems(...faulty)).toEqual([
    expect.stringMatching(/“two elections” of “test 0” is faulty.*seed 7: Progress/),
  ]);
});

test('reports a correct design that fails, with the failure summary', () => {
  const rejected = gradedVariant({ kind: 'accepted', design: 'other' }, ['pass', 'timeout']);
  expect(problems(reference, rejected)).toEqual([
    'task-01-a: other is correct and must pass “test 1”; it ends with timeout: seen in 1',
  ]);
  expect(totalsOf([checkTask(taskInput(reference, rejected))])).toMatchObject({ designs: 2, rejected: 1 });
});

test('requires the starter to fail every test as not written', () => {
  const passing = gradedVariant({ kind: 'starter', design: 'starter' }, ['learner-error', 'pass']);
  const thrown = { ...starter.result.tests[0], failure: fakeFailure({ summary: 'it threw' }) } as TestResult;
  const throwing = { ...starter, result: { ...starter.result, tests: [thrown] } };
  expect(problems(passing, reference)).toEqual(['The starter should fail “test 1” as not written; it passes.']);
  expect(problems(throwing, reference)).toEqual([
    'The starter should fail “test 0” as not written; it ends with learner-error: it threw.',
  ]);
});

test('requires a mutant to be killed, and to be named or listed', () => {
  expect(problems(reference, mutant(['pass', 'pass'], null))).toEqual([
    expect.stringContaining('X in other (second mutant) survives'),
  ]);
  const unnamed = mutant(['fail', 'pass'], null);
  expect(problems(reference, unnamed)).toEqual([expect.stringContaining("is named nothing in a learner's report")]);
  expect(problems(reference, { ...unnamed, recognition: 'listed' })).toEqual([]);
  // A mutant that hangs counts as killed, even if later tests don't run.
  expect(problems(reference, mutant(['timeout', 'not-run'], 'X'))).toEqual([]);
});

test('names, once, the signals with which another mistake wins', () => {
  const stolen = mutant(['fail', 'pass'], 'Y');
  const signals = ['one', 'two'].map((says) => ({ kind: 'test' as const, says }));
  const result = { ...stolen.result, diagnoses: [{ mistake: 'Y', title: '', signals }] };
  expect(problems(reference, { ...stolen, result })).toEqual([
    expect.stringContaining("Narrow Y's signals “one” and “two” to exclude this code, or give X a stronger signal."),
  ]);
});

test('reports grader errors and variants that fail to load', () => {
  expect(problems(reference, mutant(['fail', 'grader-error'], 'X'))).toEqual([
    expect.stringContaining('“test 1” gave no verdict'),
  ]);
  const unloaded = {
    ...accepted,
    result: { ...accepted.result, tests: [], problem: { kind: 'syntax' as const, message: 'no.' } },
  };
  expect(problems(reference, unloaded)).toEqual(["task-01-a: other can't be loaded: no."]);
});

test('reports a situation listed in the manifest that the suites never reach', () => {
  const check = checkTask({ ...taskInput(reference), reaches: ['elections', 'truncations'] });
  expect(check.reached).toEqual({ elections: 1, truncations: 0 });
  expect(check.problems).toEqual([expect.stringContaining('never reaches “truncations”')]);
  expect(checkTask({ ...taskInput(accepted) }).problems).toHaveLength(1);
});

test('reports a capstone mix in which a design had to be replaced by its reference', () => {
  const mix = gradedVariant({ kind: 'mix', design: 'task-01 this, task-02 that' }, ['pass', 'pass']);
  expect(checkTask(taskInput(starter, reference, mix))).toMatchObject({
    problems: [],
    mixes: 1,
    designs: [{ design: 'reference' }],
  });
  const replaced = {
    ...mix,
    result: { ...mix.result, standIns: [{ task: 'task-02-that', fails: { test: 'test 1', summary: 'It broke.' } }] },
  };
  expect(problems(starter, reference, replaced)).toEqual([
    'task-01-a: the reference on task-01 this, task-02 that is correct, but task-02-that had to be replaced for “test 1”: It broke.',
  ]);
  const slow = { test: 'test 1', summary: 'It stalled.', finding: 'NO-PROGRESS' };
  expect(
    problems(starter, reference, {
      ...mix,
      result: { ...mix.result, standIns: [{ task: 'task-02-that', fails: slow }] },
    }),
  ).toEqual([]);
});

test('lists a mutant whose failure has no fact, without making it a problem', () => {
  const bare = mutant(['fail', 'pass'], 'X');
  const tests = bare.result.tests.map((one) =>
    one.failure ? { ...one, failure: fakeFailure({ ...one.failure, wrong: { kind: 'throw' } as const }) } : one,
  );
  const found = checkTask(taskInput(starter, reference, bare, { ...bare, result: { ...bare.result, tests } }));
  expect(found.withoutFacts).toEqual([
    {
      mutant: 'task-01-a: X in other (second mutant)',
      test: 'test 0',
      verdict: 'fail',
      finding: null,
      summary: 'seen in 0',
    },
  ]);
  expect(found.problems).toEqual([]);
});
