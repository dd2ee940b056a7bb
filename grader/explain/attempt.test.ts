import { expect, test, vi } from 'vitest';
import { attempt } from './attempt.ts';

test("an explanation that throws fails the grader's tests, and is omitted for a learner", () => {
  const explain = () => JSON.parse('{') as unknown;
  expect(() => attempt(explain)).toThrow('SyntaxError');
  vi.stubEnv('GRADE_STRICT', undefined);
  expect(attempt(explain)).toBeUndefined();
});
