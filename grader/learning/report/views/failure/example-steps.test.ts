import { expect, test } from 'vitest';
import { numberOf, withoutUnquotedCalls } from './example-steps.ts';

const calls = (count: number) => Array.from({ length: count }, (_, i) => ({ call: i + 1, text: 'f()' }));
const numbers = (count: number, quoted: number[]) =>
  withoutUnquotedCalls(calls(count), quoted, '').map(numberOf).join(' ');

test('a long example keeps its ends and the calls that the excerpt quotes', () => {
  expect(numbers(20, [9, 12])).toBe('1. 2–8. 9. 10. 11. 12. 13–18. 19. 20.');
});

test('a short example, or one without an excerpt, stays whole', () => {
  expect([numbers(10, [10]), numbers(20, [])].map((text) => text.split(' ').length)).toEqual([10, 20]);
});
