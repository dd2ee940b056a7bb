import { expect, test } from 'vitest';
import type { Diagnosis, TaskResult } from '../../../grading/results/model.ts';
import { fakeTask } from '../../../testing/fake-task.ts';
import { withRecorded } from '../../../testing/recorded-result.ts';
import { steppedResult } from '../../../testing/stepped-result.ts';
import { checkTask } from '../check.ts';
import { mistakeWarnings } from '../mistake-warnings.ts';
import { recognitionOf } from '../recognition.ts';
import type { Variant } from '../variant.ts';

const planted = { mistake: 'BUG', second: false, file: 'mutants.ts' };
const mistake = { id: 'BUG', title: '', task: 'task-01-a', file: 'bug.ts', signals: [] };

function problemsOf(fields: Omit<Variant, 'task' | 'design'> & Partial<Variant>, result: TaskResult): string {
  const variant = { design: 'it', task: fakeTask(result.task), ...fields };
  const recognition = variant.mistake && !variant.isEarly && recognitionOf('BUG', result, [variant.mistake]);
  const graded = [{ variant, result, ...(recognition && { recognition }) }];
  return checkTask({ task: result.task, title: '', host: 'realm', reaches: [], graded }).problems.join('\n');
}

test.each([
  [1, steppedResult('+ - . -'), /^$/],
  [3, steppedResult('+ + + -', 'TRAP'), /^$/],
  [1, steppedResult('+. - . -'), /must pass “1.2” without the later steps/],
  [1, steppedResult('+ + . -'), /already passes step 2/],
  [2, steppedResult('+ + - -'), /doesn't introduce step 3/],
  [3, steppedResult('+ + + -', 'BUG'), /doesn't introduce step 4.* names BUG/],
])('checks checkpoint %i (case %#)', (step, result, expected) => {
  expect(problemsOf({ kind: 'checkpoint', step }, result)).toMatch(expected);
});

test.each([
  ['+ + + -+', /^$/],
  ['+ + + ++', /ends “4.1” with \{"reason":"fail"\}, but .*outcomes.json has \{\}.*grade dev outcomes task-01/],
  ['+ + + -', /ends “4.2” .* has no entry/],
])('compares a checkpoint with the stored outcomes %s', (stored, expected) => {
  const result = withRecorded(steppedResult('+ + + -+', 'TRAP'), 4, steppedResult(stored));
  expect(problemsOf({ kind: 'checkpoint', step: 3 }, result)).toMatch(expected);
});

test("a trap's report shows the question, and not the mistake", () => {
  const problems = problemsOf(
    { kind: 'checkpoint', step: 3, shows: [/Why\?/, /TRAP/] },
    steppedResult('+ + + -', 'TRAP'),
  );
  expect(problems).toMatch(/^[^\n]*must show \/TRAP\/[^\n]*$/);
});

test.each([
  [steppedResult('+ -', 'BUG'), /^$/],
  [steppedResult('+ + -', 'BUG'), /no test of step 2 fails/],
  [steppedResult('- -', 'BUG'), /belongs to step 2, but its report shows “1.1”/],
  [steppedResult('+ -'), /is named nothing in a learner's report/],
])('checks a mistake in its step (case %#)', (result, expected) => {
  expect(problemsOf({ kind: 'mutant', step: 2, isInCheckpoint: true, planted, mistake }, result)).toMatch(expected);
});

const inStep2 = { kind: 'mutant', step: 2, isInCheckpoint: true, planted, mistake } as const;
const broad: readonly Diagnosis[] = [{ mistake: 'NEW', title: '', signals: [{ kind: 'test', says: 'a test fails' }] }];
const NARROW = "Narrow NEW's signal “a test fails” to exclude this code";

/** A result whose only failure is in step 2. */
function failingWith(fields: object): TaskResult {
  const result = steppedResult('+ -');
  const tests = result.tests.map((one) => (one.failure ? { ...one, failure: { ...one.failure, ...fields } } : one));
  return { ...result, tests };
}

test('names the signal of another mistake that matches a mutant', () => {
  const stolen = { ...steppedResult('+ -'), diagnoses: broad };
  expect(problemsOf(inStep2, stolen)).toContain(NARROW);
});

test("names the signal of an unplanned mistake that matches a checkpoint's failure", () => {
  const result = { ...steppedResult('+ + + -'), diagnoses: broad };
  expect(problemsOf({ kind: 'checkpoint', step: 3 }, result)).toContain(NARROW);
});

test('lists the tags and inputs of a row that no signal matches', () => {
  const result = failingWith({ rows: [{ name: 'a row', tags: ['quorum'], inputs: { held: [1, 2] } }] });
  expect(problemsOf(inStep2, result)).toMatch(
    /Give BUG a signal.* tags \["quorum"\] and the inputs \{"held":\[1,2\]\}/,
  );
});

test('points at `step` or `affects` if no signal could help', () => {
  const late = { ...inStep2, step: 3, design: 'reference', isInCheckpoint: false, mistake: { ...mistake, step: 3 } };
  expect(problemsOf(late, steppedResult('+ - -'))).toContain("Set BUG's `step` to 2");
  expect(problemsOf(inStep2, steppedResult('- -'))).toContain('Correct the `step` of the mutant or its mistake');
  const result = failingWith({ cause: { function: 'first' } });
  expect(problemsOf({ ...inStep2, mistake: { ...mistake, affects: ['second'] } }, result)).toContain(
    "Add first to BUG's `affects`",
  );
});

test("says what to do with a course's mutant that needs an added test", () => {
  const task = fakeTask('task-01-a');
  const tests = [{ name: 'ours', suite: 'ours', points: 1, source: '', added: true as const }];
  const extended = { ...inStep2, task: { ...task, manifest: { ...task.manifest, tests } } };
  for (const survivingOrUnnamed of [steppedResult('+ +'), steppedResult('+ -')])
    expect(problemsOf(extended, survivingOrUnnamed)).toContain('remove `step` from your mutant and your mistake');
  expect(problemsOf(inStep2, steppedResult('+ +'))).toMatch(/or correct the `step` of the mutant or its mistake\.$/);
});

test('says how to record a mistake whose record is missing or out of date', () => {
  const { signals: _, ...unrecorded } = mistake;
  const outdated = { ...unrecorded, outcomes: [{ step: 2, rows: { abc: ['def=123'] } }] };
  const [missing, stale] = [unrecorded, outdated].map((one) =>
    problemsOf({ ...inStep2, mistake: one }, steppedResult('+ -')),
  );
  expect(missing).toMatch(/BUG has no record.*dev outcomes --mistake BUG/);
  expect(stale).toMatch(/doesn't fail as recorded.*dev outcomes --mistake BUG/);
});

test('an unnamed mistake in its checkpoint gets no warning besides the error', () => {
  const result = steppedResult('+ -');
  const warningsOf = (isInCheckpoint: boolean): readonly string[] => {
    const variant = { ...inStep2, isInCheckpoint, design: 'it', task: fakeTask(result.task) };
    const graded = { variant, result, recognition: 'suggested' as const };
    return mistakeWarnings([{ id: 'BUG', task: result.task }], [graded]);
  };
  expect([warningsOf(true).length, warningsOf(false).length]).toEqual([0, 1]);
});

test('warns of three mistakes with one signature, but not of two', () => {
  const result = steppedResult('+ -');
  const graded = { variant: { ...inStep2, design: 'it', task: fakeTask(result.task) }, result };
  const outcomes = [{ step: 2, rows: { abc: ['def=123'] } }];
  const warningsOf = (...ids: string[]) =>
    mistakeWarnings(
      ids.map((id) => ({ id, task: result.task, outcomes })),
      [{ ...graded, recognition: 'listed' }],
    );
  expect(warningsOf('BUG', 'A')).toEqual([]);
  expect(warningsOf('BUG', 'A', 'B')).toEqual([expect.stringContaining('BUG, A, B have mutants that fail alike')]);
});

test("a mutant may fail an earlier step's test if the report blames its own step", () => {
  const variant = { kind: 'unnamed-mutant', about: 'a bug', step: 3, isInCheckpoint: true } as const;
  const result = steppedResult('- + -');
  expect(problemsOf(variant, { ...result, diagnoses: [], blamedStep: 3 })).toBe('');
  expect(problemsOf(variant, { ...result, blamedStep: 2 })).toMatch(/belongs to step 3, but its report shows “1.1”/);
});

test("the report need not name a mutant that fails before its mistake's step", () => {
  const variant = { ...inStep2, isEarly: true } as const;
  expect(problemsOf(variant, steppedResult('+ -'))).toBe('');
});

test('doing nothing must earn nothing', () => {
  expect(problemsOf({ kind: 'do-nothing' }, steppedResult('- - - -'))).toBe('');
  expect(problemsOf({ kind: 'do-nothing' }, steppedResult('- - - -+'))).toContain('passes “4.2”');
});
