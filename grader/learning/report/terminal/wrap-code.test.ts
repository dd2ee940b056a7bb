import { expect, test } from 'vitest';
import { wrapCode } from './wrap-code.ts';

test.each([
  ['if (a) return;', ['if (a) return;']],
  [
    'if (reply.term > term) return stepDown(state, reply);',
    ['if (reply.term > term)', '  return stepDown(state, reply);'],
  ],
  [
    'const ok = isFree(state, id) && isNewer(log, other);',
    ['const ok = isFree(state, id) &&', '  isNewer(log, other);'],
  ],
  ['x'.repeat(50), ['x'.repeat(38), `  ${'x'.repeat(12)}`]],
])('breaks %s', (code, lines) => {
  expect(wrapCode('', code, 40, '  ')).toEqual(lines);
});
