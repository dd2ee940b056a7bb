import { expect, test } from 'vitest';
import { inlineText } from '../../../../base/markdown/markdown.ts';
import { plain } from './paint.ts';
import { proseLines } from './prose-lines.ts';

const page = `Some words that are **strong**, *loud*
or \`a * b\`, of [task 3](../task-03-commitment/README.md).

## A heading

- one
- two, which is long enough for a second line
  of its own
10. ten

\`\`\`ts
if (a) {

  b *c* d
}
\`\`\`
After the fence, 2 * 3 * 4 and a\\|b.`;

test('wraps paragraphs, indents list items and preserves code blocks', () => {
  expect(proseLines(page, { width: 40, paint: plain }).join('\n')).toMatchInlineSnapshot(`
    "  Some words that are strong, loud or
      \`a * b\`, of task 3.

      A heading

      - one
      - two, which is long enough for a
        second line of its own
      10. ten

        if (a) {

          b *c* d
        }

      After the fence, 2 * 3 * 4 and a|b."
  `);
});

test('escapes terminal control characters', () => {
  expect(inlineText('a\u001b[2Jb')).toBe('a\\u{1b}[2Jb');
  expect(proseLines('```\n\u001b[2J\n```', { width: 40, paint: plain })).toEqual(['    \\u{1b}[2J']);
});

test('returns no lines for blank input', () => {
  expect(proseLines('\n\n', { width: 40, paint: plain })).toEqual([]);
});

test.each([
  ['nested lists', '- a\n  1. b\n- c', ['- a', '  1. b', '- c']],
  ['block quotes', '> a\n> b', ['> a b']],
  ['indented code', '    a *b*\n    c', ['  a *b*', '  c']],
  ['tables', '| a | b |\n|---|---|\n| `c` | d |', ['a   | b', '`c` | d']],
  [
    'tables that are too wide',
    '| if | then |\n|---|---|\n| late | ignore the vote, because its ballot has ended |\n| new | count |',
    ['- if: late', '  then: ignore the vote, because its', '    ballot has ended', '- if: new', '  then: count'],
  ],
  [
    'empty cells of a table that is too wide',
    '| if | then | why |\n|---|---|---|\n| late | | its ballot has ended |\n| | count the vote | |',
    ['- if: late', '  why: its ballot has ended', '- then: count the vote'],
  ],
  ['nested inline markup', '**a [_b_](c.md)** <T>', ['a b <T>']],
  ['control characters written as entities', 'a&#x202e;b', ['a\\u{202e}b']],
])('renders %s', (_name, markdown, lines) => {
  expect(proseLines(markdown, { width: 40, paint: plain }, '')).toEqual(lines);
});
