import { expect, test } from 'vitest';
import { fakeFailure } from '../testing/fake-failure.ts';
import { mayBeSimplest, simplestFailure, type Candidate } from './counterexamples.ts';

const cause = { function: 'onVote' };
const row = (step: number) => ({ step, failure: fakeFailure({ rows: [{ name: '' }] }) });
const run = (step: number, events: number, more = {}) => ({ step, failure: fakeFailure({ events, cause, ...more }) });

test.each<[string, Candidate, Candidate]>([
  ['a run of an earlier step to a row of a later one', run(2, 500), row(3)],
  ['a row to a run', row(2), run(2, 1)],
  ["the step's example to a row", { ...run(2, 500), isExample: true }, row(2)],
  ['a row of an earlier step to an example', row(1), { ...run(2, 5), isExample: true }],
  ['a shorter run', run(2, 5), run(2, 6)],
  ['a run whose faulty function is known', run(2, 50), { step: 2, failure: fakeFailure({ events: 5 }) }],
  ["a simulated run to the model checker's", run(2, 50), run(2, 5, { states: 9 })],
  ['a failure of this task to one of an earlier task', run(3, 50), run(1, 5, { culprits: ['earlier'] })],
  ['a test with a step to one without', run(9, 50), { failure: fakeFailure({ rows: [{ name: '' }] }) }],
])('prefers %s', (_, simpler, other) => {
  expect(simplestFailure('this', [other, simpler])).toBe(simpler);
  expect(simplestFailure('this', [simpler, other])).toBe(simpler);
});

test('takes the first of equally simple failures', () => {
  const rows = [row(1), row(1)];
  expect(simplestFailure('this', rows)).toBe(rows[0]);
});

test.each<[string, Candidate[], boolean]>([
  ['no failure', [], true],
  ['a row of a later step', [row(3)], true],
  ['a row of its own step', [row(2)], false],
  ['a run of an earlier step', [run(1, 500)], false],
  ['a short run of its own step', [run(2, 5)], false],
  ['a long run of its own step', [run(2, 500)], true],
  ["the step's long example", [{ ...run(2, 500), isExample: true }], false],
  ['three long runs of its own step', [run(2, 500), run(2, 500), run(2, 500)], false],
])('decides whether a run of step 2 is worth explaining after %s', (_, earlier, expected) => {
  expect(mayBeSimplest('this', { step: 2 }, earlier)).toBe(expected);
});

test("a step's example is worth explaining unless an earlier step fails", () => {
  const example = { step: 2, isExample: true };
  expect([row(2), row(1)].map((earlier) => mayBeSimplest('this', example, [earlier]))).toEqual([true, false]);
});

test('a generated row yields only to a written row of its step that is no longer', () => {
  const rowOf = (step: number, lines: number, ...tags: string[]) => ({
    step,
    failure: fakeFailure({ rows: [{ name: '', tags }], example: Array.from({ length: lines }, () => ({ text: '' })) }),
  });
  const [generated, short] = [rowOf(1, 9, 'generated'), rowOf(1, 5)];
  const others = [rowOf(1, 10), rowOf(2, 1), rowOf(1, 2, 'generated')];
  expect(simplestFailure('this', [generated, ...others])).toBe(generated);
  expect(simplestFailure('this', [generated, ...others, short])).toBe(short);
});
