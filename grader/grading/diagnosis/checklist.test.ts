import { expect, test } from 'vitest';
import { validateChecklist } from './checklist.ts';

test('an item needs only a title', () => {
  expect(validateChecklist([{ title: 'a' }, { title: 'b', step: 2, affects: ['f'], tests: ['t'] }])).toEqual([]);
});

test.for<[unknown, RegExp]>([
  [{ title: 'a' }, /must be an array/],
  [['a'], /^item 1 .*write an object with a `title`/],
  [[{ title: 'a' }, {}], /^item 2 .*`title` must be a non-empty string/],
  [[{ title: 'a', step: 0 }], /`step` must be the number of a step/],
  [[{ title: 'a', tests: [] }], /`tests` must name tests/],
  [[{ title: 'a', test: ['t'] }], /`test` is unknown; the fields are title, step, affects, tests/],
])('reports %j', ([checklist, problem]) => {
  expect(validateChecklist(checklist)).toEqual([expect.stringMatching(problem)]);
});
