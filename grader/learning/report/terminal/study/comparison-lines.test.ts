import { expect, test } from 'vitest';
import { parseComparison } from '../../../study/comparison.ts';
import { plain } from '../layout/paint.ts';
import { widthOf } from '../layout/wrap.ts';
import { comparisonLines, comparisonListLines } from './comparison-lines.ts';

const options = { root: '/book', paint: plain };
const page = `# One, two

Two things.

| | One | Number two |
|---|---|---|
| What it costs | a round trip to a majority of all servers, and a write to each of their disks | nothing |
| When | always | |

**Verdict.** Take one.
`;
const comparison = parseComparison('one-two', page);

test('prints a table in a wide terminal', () => {
  expect(comparisonLines(comparison, { ...options, width: 80 }).join('\n')).toMatchInlineSnapshot(`
    "One, two

    Two things.

                   One                              Number two
    ───────────────────────────────────────────────────────────────────────────────
    What it costs  a round trip to a majority of    nothing
                   all servers, and a write to
                   each of their disks
    ───────────────────────────────────────────────────────────────────────────────
    When           always
    ───────────────────────────────────────────────────────────────────────────────

    Verdict. Take one."
  `);
});

test('prints one block per aspect in a narrow terminal', () => {
  expect(comparisonLines(comparison, { ...options, width: 50 }).join('\n')).toMatchInlineSnapshot(`
    "One, two

    Two things.

    What it costs
      One:        a round trip to a majority of all
                  servers, and a write to each of
                  their disks
      Number two: nothing

    When
      One:        always
      Number two: –

    Verdict. Take one."
  `);
});

test('no line is wider than the terminal', () => {
  for (const width of [40, 60, 80, 100, 120, 200]) {
    const wide = [
      comparison,
      parseComparison('x', page.replaceAll('Number two', 'A name that is rather long')),
    ].flatMap((one) => comparisonLines(one, { ...options, width }));
    expect(
      wide.filter((line) => widthOf(line) > width),
      String(width),
    ).toEqual([]);
  }
});

test('prints only the prose of a page without a table', () => {
  expect(comparisonLines(parseComparison('x', '# X\n\nWords.'), { ...options, width: 80 })).toEqual([
    'X',
    '',
    'Words.',
  ]);
});

test('lists each comparison with its command', () => {
  expect(comparisonListLines([comparison], { ...options, width: 80 })).toEqual([
    'One, two',
    '  One, Number two',
    '  npx grade compare one-two',
  ]);
});
