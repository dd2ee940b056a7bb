import { expect, test } from 'vitest';
import { renderMarkdown } from './render-markdown.ts';

function render(markdown: string) {
  return renderMarkdown(markdown, {
    resolveLink: (target) => (target.startsWith('gone') ? null : target.replace('.md', '/')),
    puzzleLink: (name) => (name === 'figure-8' ? 'play/?task=3&puzzle=figure-8' : null),
    pageLink: (path) => `../${path}`,
    runAssetOf: (target) => (target === 'run.svg' ? 'run.json' : undefined),
    terminalNote: '<p>NOTE</p>',
    editorLine: '<p>EDITOR</p>\n',
  });
}

test('takes the title out, and gives headings the anchors of GitHub', () => {
  const { title, headings, html } = render('\uFEFF# The `ctx`\r\n\r\n## 3f+1\n\n### Step 1: `a.b` (PBFT)\n\n## 3f+1');
  expect(title).toBe('The ctx');
  expect(html).not.toContain('<h1');
  expect(headings.map(({ id }) => id)).toEqual(['3f1', 'step-1-ab-pbft', '3f1-1']);
});

test('rewrites links, and keeps only the text of those that lead nowhere', () => {
  expect(render('[a](a.md#b), [*c*](gone.md), ![d](gone.svg), ![e](https://example.org/e.png)').html).toBe(
    '<p><a href="a/#b">a</a>, <em>c</em>, d, e</p>\n',
  );
});

test('gives a figure a button if it has a run and is not a link', () => {
  expect(render('![a](run.svg)').html).toMatch(
    /<img src="run.svg" alt="a"><\/span><button [^>]*data-figure-run="run.json"/,
  );
  expect(render('![a](still.svg) [![b](run.svg)](b.md)').html).not.toContain('<button');
});

test.each(['--puzzle figure-8', 'figure-8'])('links `%s` to the puzzle', (code) => {
  expect(render(`\`${code}\``).html).toBe('<p><a href="play/?task=3&amp;puzzle=figure-8">figure-8</a></p>\n');
});

test.each([
  ['Break it: ', 'Break it: the puzzle <a'],
  ['Break it.\n', 'Break it.\nThe puzzle <a'],
  ['**In a terminal:** run ', 'run <code>npx grade play'],
])("fits a puzzle's command into the sentence after %j", (before, expected) => {
  const { html } = render(`${before}\`npx grade play --puzzle figure-8\`.`);
  expect(html).toContain(expected);
  expect(html).not.toContain('NOTE');
});

test.each([
  ['quiz', 'quiz/', 'mixed quiz'],
  ['quiz --count 3', 'quiz/?count=3', 'mixed quiz'],
  ['quiz logs --count 3', 'quiz/?topic=logs&amp;count=3', 'quiz on logs'],
  ['interview', 'interview/', 'interview cards'],
  ['interview core', 'interview/?search=core', 'core cards'],
  ['interview core --all', 'interview/?search=core&amp;all=yes', 'core cards'],
  ['quiz 3 17', 'quiz/?topic=3+17', 'mixed quiz'],
  ['interview 5', 'interview/?search=5', 'cards of task 5'],
  ['interview 1-3', 'interview/?search=1-3', 'cards of tasks 1 to 3'],
  ['interview split brain', 'interview/?search=split+brain', 'cards on “split brain”'],
])('links `npx grade %s` to its page', (command, address, text) => {
  expect(render(`Try \`npx grade ${command}\``).html).toBe(`<p>Try the <a href="../${address}">${text}</a></p>\n`);
});

test.each(['quiz logs --json', 'interview 5 --list', 'play --puzzle withheld'])(
  'keeps `npx grade %s`, which has no page',
  (command) => {
    expect(render(`\`npx grade ${command}\``).html).toContain(`<code>npx grade ${command}</code>`);
  },
);

test('replaces the marked line under “Steps”, and keeps the others without a note', () => {
  const line = '**In a terminal:** run `npx grade 3`.';
  const kept = '<strong>In a terminal:</strong> run <code>npx grade 3</code>.';
  expect(render(`## Steps\n\n${line}\n\n${line}\n\n- ${line}`).html).toBe(
    `<h2 id="steps">Steps</h2>\n<p>EDITOR</p>\n<p>${kept}</p>\n<ul>\n<li>${kept}</li>\n</ul>\n`,
  );
  expect(render(`## Start\n\n${line}`).html).toContain(kept);
  expect(render('## Steps\n\nRun `npx grade 3`.').html).toMatch(/NOTE.*Run/);
});

test('puts one note before the first block with a terminal command', () => {
  expect(render('Text\n\n- a\n- `npx grade 3`\n\n`npx grade 4`').html).toMatch(
    /^<p>Text<\/p>\n<p>NOTE<\/p><ul>(?!.*NOTE)/s,
  );
  expect(render('`npx grade 3`').html).toMatch(/^<p>NOTE/);
  expect(render('No `command`').html).not.toContain('NOTE');
});

test('marks short formulas in prose and code, and leaves anchors and titles plain', () => {
  const { html, headings } = render('## Why 3f + 1\n\n<b> f < n & `n - f`, `ctx`');
  expect(headings).toEqual([{ level: 2, id: 'why-3f--1', text: 'Why 3f + 1' }]);
  expect(html).toContain('Why <span class="formula">3f + 1</span></h2>');
  expect(html).toContain('<span class="formula">f &lt; n</span> &amp; <code class="formula">n - f</code>, <code>ctx');
});

test('highlights TypeScript and escapes it', () => {
  const { html } = render('```ts\nconst a = "<b>";\n```\n\n```\n<i>\n```');
  expect(html).toContain('<span class="tok-keyword">const</span>');
  expect(html).not.toMatch(/<[bi]>/);
});
