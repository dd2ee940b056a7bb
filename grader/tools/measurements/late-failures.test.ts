import { expect, test } from 'vitest';
import { mutateSteps } from './late-failures.ts';

test('a mutation belongs to the step that writes its line, and is carried into the finished file', async () => {
  const file = (...lines: readonly string[]): string => ['export function f(a) {', ...lines, '}'].join('\n');
  const mutations = await mutateSteps([
    file(),
    file('first(a + 1);', 'simple(a + 9);'),
    file('second(a + 2);', 'first(a + 1);', 'simple(a + 9);'),
    file('second(a + 2);', 'first(a + 1);', 'last(a + 3);'),
  ]);
  expect(mutations.filter(({ change }) => change.startsWith('a +'))).toMatchObject([
    { step: 2, change: 'a + 2 → a - 2' },
    {
      step: 1,
      code: file('first(a - 1);', 'simple(a + 9);'),
      finishedCode: file('second(a + 2);', 'first(a - 1);', 'last(a + 3);'),
    },
  ]);
});
