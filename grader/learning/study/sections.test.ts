import { expect, test } from 'vitest';
import { splitSections } from './sections.ts';

test('splits a page only at second-level headings outside code blocks', () => {
  const page =
    '\uFEFF# Title\r\n\r\nBefore.\r\n\r\n## One  \r\n\r\nFirst.\r\n\r\n### Deeper\r\n\r\n## Two\r\n\r\n```\r\n## no heading\r\n```\r\n';
  expect(splitSections(page)).toEqual([
    { heading: 'One', body: 'First.\n\n### Deeper' },
    { heading: 'Two', body: '```\n## no heading\n```' },
  ]);
});

test('a page without headings has no sections', () => {
  expect(splitSections('')).toEqual([]);
  expect(splitSections('# Title\n\n##\n\n##no\n')).toEqual([]);
});
