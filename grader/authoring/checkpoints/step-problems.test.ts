import { expect, test } from 'vitest';
import type { TaskResult } from '../../results/model.ts';
import { fakeTask } from '../../testing/fake-task.ts';
import { withRecorded } from '../../testing/recorded-result.ts';
import { steppedResult } from '../../testing/stepped-result.ts';
import { checkTask } from '../check.ts';
import type { Variant } from '../variant.ts';

function problemsOf(fields: Omit<Variant, 'task' | 'design'>, result: TaskResult): string {
  const variant = { design: 'it', task: fakeTask(result.task), ...fields };
  const graded = [{ variant, result, reported: result, alone: 'BUG', withCode: 'BUG' }];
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
  const planted = { mistake: 'BUG', second: false };
  expect(problemsOf({ kind: 'mutant', step: 2, isInCheckpoint: true, planted }, result)).toMatch(expected);
});

test("a mutant may fail an earlier step's test if the report blames its own step", () => {
  const variant = { kind: 'unnamed-mutant', about: 'a bug', step: 3, isInCheckpoint: true } as const;
  const result = steppedResult('- + -');
  expect(problemsOf(variant, { ...result, blamedStep: 3 })).toBe('');
  expect(problemsOf(variant, { ...result, blamedStep: 2 })).toMatch(/belongs to step 3, but its report shows “1.1”/);
});

test("the report need not name a mutant that fails before its mistake's step", () => {
  const planted = { mistake: 'BUG', second: false };
  const variant = { kind: 'mutant', step: 2, isInCheckpoint: true, isEarly: true, planted } as const;
  expect(problemsOf(variant, steppedResult('+ -'))).toBe('');
});

test('doing nothing must earn nothing', () => {
  expect(problemsOf({ kind: 'do-nothing' }, steppedResult('- - - -'))).toBe('');
  expect(problemsOf({ kind: 'do-nothing' }, steppedResult('- - - -+'))).toContain('passes “4.2”');
});
