import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { gitHubParser, structureOf } from '../../testing/markdown-structure.ts';
import { cellText, codeSpan, elementText, fencedBlock, markdownText } from './markdown.ts';

test.each([
  'S1 leads term 2 (Fig. 8), 3 of 5',
  'the voters [S1, S2] have matchIndex[S2] >= 3 && a < b || 2 * c <= d',
  '[1, 2] is not write_ok',
  '-1 is no index in a.ts:3:9',
  'a \\u{1b} <1>',
])('leaves %j as it is', (text) => {
  expect(markdownText(text)).toBe(text);
});

test.each([
  ['<b>&lt;', '\\<b>\\&lt;'],
  ['a [a](b) *c* _d_ `e` ~f~ \\ $g$', 'a [a]\\(b) \\*c\\* \\_d\\_ \\`e\\` \\~f\\~ \\\\ \\$g\\$'],
  ['a ~** b', 'a \\~\\*\\* b'],
  ['[a]: b', '\\[a]: b'],
  ['[x] done', '\\[x] done'],
  ['12. a', '12\\. a'],
  ['    - a', '\\- a'],
  ['a\n\nb', 'a<br><br>b'],
  ['@octocat and (#12), but a @ b', '`@octocat` and (`#12`), but a @ b'],
  ['https://a.example www.a.example a@b.example', '`https://a.example` `www.a.example` `a@b.example`'],
  ['a :smile: b', 'a `:smile`: b'],
])('escapes %j as %j', (text, expected) => {
  expect(markdownText(text)).toBe(expected);
});

test("escapes a bar in a table's cell, and a tag in an element", () => {
  expect(cellText('a | b')).toBe('a \\| b');
  expect(elementText('a >= b, </summary> &lt; @c')).toBe('a >= b, &lt;/summary> &amp;lt; <code>@c</code>');
});

describe('no text becomes markup', () => {
  const fragments = [
    ...Array.from('\\`*_~$[]()<>!#&|:;-+=.^@/"\' \t\n\r\u00a0a1é'),
    ...['  ', '    ', '\n\n', '**', '```', '~~~', '---', '1. ', '[a]', '](', '[a]: b', '![a](b)', '[x] ', '| - |'],
    ...['<b>', '</details>', '<!--', '<a@b.cd>', '&lt;', '&#35;', 'http://a.bc', 'www.a.bc', 'mailto:', '#1', ':a:'],
  ];
  const text = fc
    .array(fc.constantFrom(...fragments), { minLength: 1, maxLength: 10 })
    .map((parts) => parts.join(''))
    .filter((one) => one.trim() !== '');
  const parser = gitHubParser();
  const withoutSpaces = (one: string): string => one.replaceAll(/\s/g, '');

  test.each<[string, (a: string, b: string) => string]>([
    ['paragraphs', (a, b) => `${markdownText(a)}\n\n${markdownText(b)}`],
    ['one line', (a, b) => `${markdownText(a)} ${markdownText(b)}`],
    ['a heading', (a, b) => `### ${markdownText(a)} ${markdownText(b)}`],
    ['a quotation', (a, b) => `> ${markdownText(a)}<br>${markdownText(b)}`],
    ['a list', (a, b) => `- ${markdownText(a)}\n  - ${markdownText(b)}`],
    ['bold text', (a, b) => `**${markdownText(a)}** ${markdownText(b)}`],
    ['a table', (a, b) => `| ${cellText(a)} | ${cellText(b)} |\n| - | - |`],
  ])('in %s, and every character is shown', async (_, layOut) => {
    const expected = structureOf(layOut('a', 'b'));
    await fc.assert(
      fc.property(text, text, (a, b) => {
        const document = layOut(a, b);
        expect(structureOf(document), document).toEqual(expected);
        const shown = parser
          .parse(document, {})
          .flatMap(({ children }) => children ?? [])
          .flatMap(({ type, content }) => (type === 'text' || type === 'code_inline' ? content : []));
        expect(withoutSpaces(shown.join('')), document).toBe(withoutSpaces(a + b));
      }),
      { seed: 1, numRuns: 2000 },
    );
  });

  test.each<[string, (text: string) => string]>([
    ['a summary', (one) => `<details>\n<summary>${elementText(one)}</summary>\n\nbody\n\n</details>`],
    ['a code span', (one) => `- ${codeSpan(one)} after`],
    ['a code block', (one) => `${fencedBlock([one])}\n\nafter`],
  ])('in %s', async (_, layOut) => {
    const expected = structureOf(layOut('a'));
    await fc.assert(
      fc.property(text, (one) => {
        expect(structureOf(layOut(one)), layOut(one)).toEqual(expected);
      }),
      { seed: 1, numRuns: 2000 },
    );
  });
});

test.each([
  ['a', '`a`'],
  ['a`b``c', '```a`b``c```'],
  ['`', '`` ` ``'],
  [' a ', '`  a  `'],
  ['', '`  `'],
  ['a\n\nb', '`a ↵  ↵ b`'],
])('formats %j as the code span %j', (text, expected) => {
  expect(codeSpan(text)).toBe(expected);
});

test('uses a fence longer than any backtick run in the block', () => {
  expect(fencedBlock(['a'])).toBe('```text\na\n```');
  expect(fencedBlock(['a\n````', '`'])).toBe('`````text\na\n````\n`\n`````');
});
