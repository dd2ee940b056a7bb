import { expect, test } from 'vitest';
import { foldsOf, isWalkthrough, withoutFolds } from './folds.ts';

const fold = (summary: string, body: string) => `<details>\n<summary>${summary}</summary>\n\n${body}\n\n</details>\n`;
const lesson = [
  '### Step 2: Count\n\nCount them.\n',
  fold('Why this fails', 'Twice.'),
  fold('Walkthrough', `#### Step 9\n\n${fold('More', 'Inside.')}\n\`\`\`\n</details>\n\`\`\``),
  'Done.\n\n## Questions\n',
  fold('Why <code>n</code>?', 'Because.'),
].join('\n');

test('finds each top-level fold with its step', () => {
  expect(foldsOf(lesson).map(({ summary, step }) => [summary, step])).toEqual([
    ['Why this fails', 2],
    ['Walkthrough', 2],
    ['Why <code>n</code>?', undefined],
  ]);
  expect(foldsOf(lesson)[0]?.body).toBe('Twice.');
});

test.each([
  ['LF', lesson],
  ['CRLF and a byte order mark', `\uFEFF${lesson.replaceAll('\n', '\r\n')}`],
])('removes a walkthrough with all that it contains: %s', (_, text) => {
  expect(withoutFolds(text, isWalkthrough)).toBe(
    [
      '### Step 2: Count\n\nCount them.\n',
      fold('Why this fails', 'Twice.'),
      'Done.\n\n## Questions\n',
      fold('Why <code>n</code>?', 'Because.'),
    ].join('\n'),
  );
});
