import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createPageAdapter, withoutWalkthroughs } from './learners-pages.ts';

test('removes the walkthroughs and their introduction, and keeps other folds', () => {
  const fold = (summary: string): string => `<details>\n<summary>${summary}</summary>\n\nText.\n\n</details>\n\n`;
  const page = `A\n\n**Walkthroughs.** One line,\nand another.\n\n${fold('The rule')}${fold('Walkthrough')}B\n`;
  for (const text of [page, page.replaceAll('\n', '\r\n')])
    expect(withoutWalkthroughs(text)).toBe(`A\n\n${fold('The rule')}B\n`);
});

test.each([
  [true, 'A\n\nB\n\nC\n'],
  [false, 'A\n\nC\n'],
])('keeps a conditional block only with walkthroughs (%s)', async (walkthroughs, expected) => {
  const edition = { points: 1, allPoints: 1, walkthroughs, tasks: [], hasAllTasks: true };
  const adapt = await createPageAdapter(join(import.meta.dirname, '../../..'), edition);
  const block = '<!-- with walkthroughs -->\nB\n\n<!-- end -->\n';
  expect(adapt(`A\n\n${block}<!-- with sources -->\n${block}Secret\n<!-- end -->\nC\n`)).toBe(expected);
});
