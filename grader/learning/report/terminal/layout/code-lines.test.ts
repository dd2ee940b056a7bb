import { expect, test } from 'vitest';
import { excerpt } from '../../../../grading/runner/compile/code-frame.ts';
import { wrapCode, fitFrame } from './code-lines.ts';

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

const LONG = 'export function becomeLeader(state: State, ctx: Context, more: More): void { return @; more(); more(); }';
function fitted(indent: number, width: number) {
  const { frame, caret = null } = excerpt(`${LONG}\n${LONG}`, 2, indent);
  return fitFrame(frame.split('\n'), caret, width);
}

test('leaves a frame that fits unchanged, and marks each cut', () => {
  expect(fitted(7, 200)).toEqual([`1 | ${LONG}`, `2 | ${LONG}`, '  |        ^']);
  expect(fitted(7, 24)).toEqual(['1 | export function bec…', '2 | export function bec…', '  |        ^']);
});

test('keeps the caret under its character at every width', () => {
  for (let width = 20; width < 120; width += 1) {
    const rows = fitted(LONG.indexOf('@'), width);
    const [, code, caret] = rows;
    expect(code?.[caret?.indexOf('^') ?? 0], `width ${width}`).toBe('@');
    expect(Math.max(...rows.map((row) => row.length))).toBeLessThanOrEqual(width);
  }
});
