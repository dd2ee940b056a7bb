import { expect, test } from 'vitest';
import { extendsFunction } from '../../grading/results/lesson-steps.ts';
import { updateAdvice } from '../../testing/update-advice.ts';
import { releasedTasks } from './released-tasks.ts';

// `grade dev check` verifies the outcomes, but accepts a task that has none.
test.each(releasedTasks)('$id has an outcome for each test of a step that extends a function', ({ manifest }) => {
  const { steps = [], tests } = manifest;
  const missing = tests.filter(
    ({ step = 0, added, beforeStep }) => extendsFunction(step, steps) && !added && !beforeStep,
  );
  expect(
    missing.map(({ name }) => name),
    updateAdvice('outcomes'),
  ).toEqual([]);
});
