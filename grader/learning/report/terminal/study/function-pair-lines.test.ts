import { expect, test } from 'vitest';
import type { FunctionComparison } from '../../../study/compare-functions.ts';
import { plain } from '../layout/paint.ts';
import { functionPairLines } from './function-pair-lines.ts';

const comparison: FunctionComparison = {
  introduction: [],
  definitions: [],
  pairs: [
    {
      name: 'f',
      lines: ['function f() {', `  // ${'long '.repeat(22)}line`, '  // ends here.', '  return 1;', '}'],
      own: { name: 'f', line: 3, lines: ["const f = () => '\u001b[2J';"], isSame: false },
    },
  ],
  ownHelpers: [{ name: 'g', line: 9, lines: ['function g() {}'] }],
};
const format = (width: number) => functionPairLines(comparison, 'the reference', { width, paint: plain });

test("prints the solution below the learner's escaped code, and rewraps its comments", () => {
  expect(format(60).join('\n')).toMatchInlineSnapshot(`
    "
    ── f ───────────────────────────────────────────────────────
    Yours, at line 3:
      const f = () => '\\u{1b}[2J';

    In the reference:
      function f() {
        // long long long long long long long long long long
        // long long long long long long long long long long
        // long long line ends here.
        return 1;
      }

    ── g ───────────────────────────────────────────────────────
    Only in your file, at line 9:
      function g() {}"
  `);
});

test('prints both side by side in a wide terminal', () => {
  const rows = format(160).map((line) => line.split(/ +│ */));
  expect(rows.slice(2, 4)).toEqual([
    ['Yours, at line 3:', 'In the reference:'],
    ["  const f = () => '\\u{1b}[2J';", 'function f() {'],
  ]);
});

test('continues a wrapped block comment with a star', () => {
  const definitions = [`/** ${'word '.repeat(6)}*/`];
  const lines = functionPairLines({ ...comparison, definitions }, 'the reference', { width: 30, paint: plain });
  expect(lines.slice(2, 4)).toEqual(['  /** word word word word word', '   * word */']);
});
