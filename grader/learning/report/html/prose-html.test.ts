import { expect, test } from 'vitest';
import { parseLink } from '../../../base/system/links.ts';
import { createProseHelpers } from './prose-html.ts';

const { prose, words } = createProseHelpers((address, file = '') => {
  const { path, fragment } = parseLink(address, file);
  return path.includes('gone') ? null : `../${path}${fragment}`;
});
const render = (markdown: string): string => prose({ markdown, file: 'tasks/task-03-commitment/README.md' }).trim();

test('resolves links relative to the Markdown file', () => {
  expect(render('See [task 6](../task-06-live-commitment/README.md).')).toBe(
    '<p>See <a href="../tasks/task-06-live-commitment/README.md">task 6</a>.</p>',
  );
});

test("an anchor leads to the Markdown file's page, and a link to nothing keeps only its text", () => {
  expect(words({ markdown: '[a](#b), [*c*](gone.md)', file: 'tasks/glossary.md' })).toBe(
    '<a href="../tasks/glossary.md#b">a</a>, <em>c</em>',
  );
});

test.each([
  '[x](https://example.org)',
  '[x](javascript:alert(1))',
  '[x](&#106;avascript:alert(1))',
  '[x](//example.org)',
  '[x](/etc/passwd)',
  '<https://example.org>',
])('does not create a link for %s', (markdown) => expect(render(markdown)).not.toContain('<a'));

test('escapes raw HTML and embeds no images', () => {
  expect(render('<img src=x onerror=alert(1)> ![y](z.png) \u202e')).toBe(
    '<p>&lt;img src=x onerror=alert(1)&gt; !<a href="../tasks/task-03-commitment/z.png">y</a> \\u{202e}</p>',
  );
  expect(words('`a<b` *c*')).toBe('<code>a&lt;b</code> <em>c</em>');
});
