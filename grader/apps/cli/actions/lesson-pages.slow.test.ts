import { cpSync, existsSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import glob from 'fast-glob';
import { expect, onTestFinished, test } from 'vitest';
import { accessibilityProblems, collectProblems, hasBrowser, sharedBrowser } from '../../../testing/browser.ts';
import { copyTask } from '../../../testing/copy-task.ts';
import { checkLinks } from '../../../testing/dead-links.ts';
import { scratchFolder } from '../../../testing/scratch.ts';
import { emptyWorkbook } from '../../../testing/workbook.ts';
import { gradeIn } from '../../../testing/cli/grade-in.ts';

const repository = join(import.meta.dirname, '../../../..');
const book = emptyWorkbook();
for (const path of ['tasks', 'README.md', 'package-lock.json'])
  cpSync(join(repository, path), join(book.root, path), { recursive: true });
copyTask(book, 'task-03-commitment', /a later leader replaces/);
const { grade } = gradeIn(book);
const reportIn = (root: string): string => join(root, '.grade/report.html');

async function handout(root: string, ...flags: readonly string[]): Promise<typeof grade> {
  // `gradeIn` has added its launcher to an earlier hand-out.
  rmSync(join(root, 'grade.mjs'), { force: true });
  expect(await grade('handout', root, ...flags)).toMatchObject({ code: 0, err: '' });
  const modules = join(root, 'node_modules');
  if (!existsSync(modules)) symlinkSync(join(repository, 'node_modules'), modules, 'junction');
  // A process keeps the archive that it has loaded, so each command needs a new one.
  return gradeIn({ ...book, root, write: (path, text) => writeFileSync(join(root, path), text) }).spawnGrade;
}

test('every link of the report and its pages leads to a rendered page, an anchor or a file', async () => {
  const elsewhere = join(scratchFolder('my reports '), 'all.html');
  expect(await grade('report', '--html', elsewhere)).toMatchObject({ code: 0, err: '' });
  const { pages, problems } = checkLinks(elsewhere);
  expect(problems).toEqual([]);
  for (const name of ['tasks/README', 'tasks/glossary', 'tasks/ctx', 'grader/docs/COMMANDS'])
    expect(pages).toContain(join(book.root, '.grade/pages', `${name}.html`));
  expect(pages.length).toBeGreaterThan(40);
  // Other reports lead to these, such as a finished workbook's to the route.
  const others = glob
    .sync('.grade/pages/**/*.html', { cwd: book.root, absolute: true })
    .filter((page) => !pages.includes(page));
  expect(others).toContain(join(book.root, '.grade/pages/tasks/interview-route.html'));
  expect(others.flatMap((page) => checkLinks(page).problems)).toEqual([]);
});

test("a hand-out's pages have no dead link, and keep no walkthrough that an update withholds", async () => {
  const root = scratchFolder();
  const withWalkthroughs = (): readonly string[] =>
    glob
      .sync('.grade/pages/**/*.html', { cwd: root, absolute: true })
      .filter((page) => /walkthrough/i.test(readFileSync(page, 'utf8')));
  expect(await (await handout(root))('report')).toMatchObject({ code: 0, err: '' });
  expect(checkLinks(reportIn(root)).problems).toEqual([]);
  expect(withWalkthroughs().length).toBeGreaterThan(20);

  const learner = await handout(root, '--no-walkthroughs', '--tasks', '3');
  expect(withWalkthroughs()).toEqual([]);
  await learner('3', '--html');
  const { pages, problems } = checkLinks(reportIn(root));
  expect(problems).toEqual([]);
  expect(pages).toContain(join(root, '.grade/pages/tasks/task-03-commitment/README.html'));
  expect(withWalkthroughs()).toEqual([]);
});

test.runIf(hasBrowser())('a learner clicks from the report to the introduction and a lesson, and back', async () => {
  await grade('report');
  const page = await (await sharedBrowser()).newPage({ viewport: { width: 1280, height: 720 } });
  onTestFinished(() => page.close());
  const problems = collectProblems(page, (url) => url.startsWith('file:'));
  await page.goto(pathToFileURL(reportIn(book.root)).href);
  await page.getByRole('link', { name: 'Read the introduction' }).click();
  await page.waitForURL('**/pages/tasks/README.html');
  const widths = await page.evaluate<number[]>('Array.from(document.images, (image) => image.naturalWidth)');
  expect(widths.length).toBeGreaterThan(3);
  expect(widths).not.toContain(0);

  await page.getByRole('link', { name: 'Your progress' }).click();
  await page.getByRole('link', { name: 'Read the lesson' }).click();
  await page.waitForURL('**/task-01-log-replication/README.html');
  expect(await page.locator('.walkthrough').count()).toBeGreaterThan(3);
  expect(await page.locator('details[open]').count()).toBe(0);
  await page.setViewportSize({ width: 360, height: 740 });
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(360);
  expect(problems).toEqual([]);
  // Comes last, because the page's policy blocks a request of the checker.
  expect(await accessibilityProblems(page)).toEqual([]);
});

test('a report on standard output or of the references links to no file', async () => {
  const pages = [
    await grade('report', '--html=-'),
    await grade('3', '--html=-'),
    await grade('3', '--reference', '--html').then(() => ({ out: readFileSync(reportIn(book.root), 'utf8') })),
  ];
  for (const { out } of pages) {
    expect(out).toContain('Commitment');
    expect(out).not.toMatch(/<a [^>]*href="(?!#)/);
  }
});

test('an untouched file has no failing run to play, and loses the page of an earlier one', async () => {
  const playPage = '.grade/play/task-03.html';
  book.write(playPage, 'An earlier failure');
  await grade('3');
  await grade('report');
  expect(existsSync(join(book.root, playPage))).toBe(false);
  expect(readFileSync(reportIn(book.root), 'utf8')).not.toContain('href="play/');
});

test('the report links to the Markdown if the pages cannot be written', async () => {
  rmSync(join(book.root, '.grade/pages'), { recursive: true, force: true });
  book.write('.grade/pages', 'a file');
  expect(await grade('report')).toMatchObject({ code: 0, err: '' });
  expect(readFileSync(reportIn(book.root), 'utf8')).toContain('href="../tasks/task-01-log-replication/README.md"');
});
