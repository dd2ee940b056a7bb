import { expect, test } from 'vitest';
import { withPublicTests } from '../../../../teaching/handout/hand-out.ts';
import { fakeTask } from '../../../../testing/fake-task.ts';
import { findWithheld } from './find-withheld.ts';

const tests = ['unit', 'cluster'].map((suite) => ({ name: 'a', suite, points: 10, source: 'Raft' }));
const tasks = [fakeTask('task-01-one', { tests }), fakeTask('task-02-two')];

test.each([
  [[], { tasks, hasSolutions: true }],
  [['the solutions'], { tasks, hasSolutions: false }],
  [['the walkthroughs'], { tasks, hasSolutions: true, omitsWalkthroughs: true }],
  [['1 test'], { tasks: tasks.map(withPublicTests), hasSolutions: true }],
  [['1 task'], { tasks: tasks.slice(1), hasSolutions: true }],
])('finds that a site withholds %j', (withheld, source) => {
  expect(findWithheld(source, tasks)).toEqual(withheld);
});
