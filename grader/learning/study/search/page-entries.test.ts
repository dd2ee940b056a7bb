import { expect, test } from 'vitest';
import { createSearch } from './create-search.ts';
import { excerptOf } from './search-results.ts';
import { pageEntries } from './page-entries.ts';

const fold = (summary: string, body: string) => `<details>\n<summary>${summary}</summary>\n\n${body}\n\n</details>`;
const entriesOf = (...blocks: string[]) => pageEntries('tasks/a/README.md', ['# Fruit', ...blocks].join('\n\n'));

test('finds a folded answer without quoting it, and never finds a walkthrough', () => {
  const search = createSearch(
    entriesOf(
      '## Step 1',
      'Open text.',
      fold('Why this fails', 'Apples.'),
      fold('Walkthrough', 'Pears.'),
      '## Summary',
      fold('The rules', 'Plums.'),
    ),
  );
  const shown = (query: string) => search(query).hits.map((hit) => [hit.entry.title, hit.entry.anchor, excerptOf(hit)]);
  expect(shown('apple')).toEqual([['Step 1', 'step-1', 'Open text.']]);
  expect(shown('plum')).toEqual([['The rules of Fruit', 'summary', '']]);
  expect(shown('pear')).toEqual([]);
});

test('quotes no comment, and no nested, inline or unclosed fold', () => {
  const nested = fold('Outer', `${fold('Inner', 'x')}\n\n### x\n\nx`);
  expect(entriesOf('a &lt;', nested, 'b<!-- x -->', 'x <details>x</details>', '<DETAILS open>', 'x')).toMatchObject([
    { text: 'a < b' },
  ]);
});

test('a section answers what a term means if it introduces it in bold, but not if it only mentions it', () => {
  const search = createSearch(entriesOf('## Trees', 'A **seed bank** lasts longer than a root cellar.'));
  expect(search('what is a seed bank').hits).toMatchObject([{ isAnswer: true }]);
  expect(search('what is a root cellar').hits).toMatchObject([{ isAnswer: false }]);
});
