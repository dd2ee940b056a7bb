import { appendFileSync, cpSync, existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { toolkitIn } from '../../../grading/runner/toolkit.ts';
import { checkLinks } from '../../../testing/dead-links.ts';
import { fakeTask } from '../../../testing/fake-task.ts';
import { scratchFolder } from '../../../testing/scratch.ts';
import { writeLessonPages } from './lesson-pages.ts';

const LESSON = 'tasks/task-21-ours/README.md';
const PAGE = '.grade/pages/tasks/task-21-ours/README.html';

/** A course's workbook with one lesson of its own. */
function course(files: Readonly<Record<string, string>>) {
  const root = join(scratchFolder('a course #1 '), 'book');
  cpSync(join(import.meta.dirname, '../../../../templates/report'), join(root, 'templates/report'), {
    recursive: true,
  });
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  };
  for (const [path, text] of Object.entries(files)) write(path, text);
  return {
    root,
    write,
    read: (path: string): string => readFileSync(join(root, path), 'utf8'),
    update: (bundle = 'one') =>
      writeLessonPages({ root, toolkit: toolkitIn(bundle) }, [fakeTask('task-21-ours')], join(root, 'elsewhere.html')),
  };
}

test("renders a course's lesson and the pages that it leads to, and links other files in place", async () => {
  const { root, read, update } = course({
    [LESSON]: [
      '# Ours',
      '[notes](<../../notes/week 1.md#part-two>), [all](../../notes/), [top](/notes/week%201.md), [code](contract.ts)',
      '[gone](gone.md), [outside](../../../outside.md), ![drawn](a.svg) <img alt="raw" src="a.svg">',
      '### Step 2: Say `hello`',
      '<details>\n<summary>Walkthrough</summary>\n\n```ts\nconst a = 1;\n```\n\n</details>',
    ].join('\n\n'),
    'tasks/task-21-ours/contract.ts': '',
    'tasks/task-21-ours/a.svg': '',
    'tasks/task-21-ours/marks.md': 'Private.',
    'notes/week 1.md': '# Week 1\n\n## Part two\n\n[back](../tasks/task-21-ours#step-2-say-hello)',
    '../outside.md': '',
  });
  const pages = await update();
  expect(pages.get(LESSON)).toBe(PAGE);
  expect(pages.has('tasks/task-21-ours/marks.md')).toBe(false);
  const links = checkLinks(join(root, PAGE));
  expect(links.pages).toHaveLength(3);
  expect(links.problems).toEqual([expect.stringMatching(/outside\.md$/)]);
  expect(read(PAGE)).toContain('href="../../../../tasks/task-21-ours/contract.ts"');
  expect(read(PAGE).match(/<img [^>]*task-21-ours\/a\.svg/g)).toHaveLength(2);
  expect(read(PAGE)).toMatch(/<p>gone, [^]*id="step-2"[^]*<details class="walkthrough">[^]*tok-keyword/);
  expect(read('.grade/pages/notes/index.html')).toContain('<a href="week%201.html">Week 1</a>');
});

test('writes the pages again only after a change, and removes those that are obsolete', async () => {
  const { root, read, write, update } = course({ [LESSON]: '[a](a.md) [b](b.md)', 'tasks/task-21-ours/a.md': 'A' });
  const isRewrittenAfter = async (change: () => void, bundle?: string): Promise<boolean> => {
    const { ino } = statSync(join(root, PAGE));
    change();
    expect((await update(bundle)).get(LESSON)).toBe(PAGE);
    return statSync(join(root, PAGE)).ino !== ino;
  };
  await update();
  expect(await isRewrittenAfter(() => write('tasks/task-21-ours/part.ts', 'edited'))).toBe(false);
  expect(await isRewrittenAfter(() => write('tasks/task-21-ours/b.md', 'B'))).toBe(true);
  expect(await isRewrittenAfter(() => appendFileSync(join(root, 'templates/report/prose.css'), '\n'))).toBe(true);
  expect(await isRewrittenAfter(() => rmSync(join(root, '.grade/pages/style.css')))).toBe(true);
  expect(await isRewrittenAfter(() => write('.grade/pages/index.json', '{"watched":'))).toBe(true);
  expect(await isRewrittenAfter(() => write(LESSON, 'No links.'))).toBe(true);
  expect(read(PAGE)).toContain('No links.');
  expect(existsSync(join(root, '.grade/pages/tasks/task-21-ours/a.html'))).toBe(false);
  expect(await isRewrittenAfter(() => undefined, 'another grader')).toBe(true);
});

test('the pages lead back to the report only if it is in its usual place', async () => {
  const { read, write, update } = course({ [LESSON]: '# Ours' });
  await update();
  expect(read(PAGE)).not.toContain('Your progress');
  write('.grade/report.html', '');
  await update();
  expect(read(PAGE)).toContain('<a href="../../../report.html">Your progress</a>');
});

test('has no pages if they cannot be written', async () => {
  expect(await course({ [LESSON]: '# Ours', '.grade/pages': 'a file' }).update()).toEqual(new Map());
});
