import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import glob from 'fast-glob';
import { beforeAll, describe, expect, test } from 'vitest';
import { homeClusterBytes } from '../../../../testing/site/home-cluster-bytes.ts';
import { write } from '../../../../testing/site/workbench.ts';
import { accessibilityProblems, hasBrowser, openPage, sharedBrowser } from '../../../../testing/browser.ts';
import { buildTestSite, openSitePage, serveTestSite } from '../../../../testing/site.ts';
import type { SiteServer } from './serve-site.ts';

const FIRST_TASK = 'tasks/task-01-log-replication/';
const PHONE = { width: 360, height: 740 };

let folder: string;
let server: SiteServer;
let pages: readonly string[];

beforeAll(async () => {
  folder = await buildTestSite();
  server = await serveTestSite(folder);
  pages = await glob('**/index.html', { cwd: folder });
});

test('every link leads to a file of the site and to an anchor in it', () => {
  const read = (file: string) => readFileSync(file, 'utf8');
  const links = pages.flatMap((page) =>
    [...read(join(folder, page)).matchAll(/ (?:href|src)="(?!https:|data:)([^"]*)"/g)].map(([, link = '']) => ({
      page,
      link,
    })),
  );
  const dead = links.filter(({ page, link }) => {
    const url = new URL(link, pathToFileURL(join(folder, page)));
    const file = fileURLToPath(url).replace(/[/\\]$/, '/index.html');
    if (!file.startsWith(folder) || !existsSync(file)) return true;
    return url.hash !== '' && !read(file).includes(` id="${decodeURIComponent(url.hash.slice(1))}"`);
  });
  expect(links.length).toBeGreaterThan(1500);
  expect(dead).toEqual([]);
  const orphans = pages.filter((page) => !links.some(({ link }) => link.includes(page.split('/').at(-2) ?? '')));
  expect(orphans).toEqual([]);
});

test('a lesson with walkthroughs has commands only in its marked lines', () => {
  const lessons = pages
    .map((path) => ({ path, html: readFileSync(join(folder, path), 'utf8') }))
    .filter(({ html }) => html.includes('class="walkthrough"'));
  expect(lessons.map(({ path }) => path)).toContain('tasks/task-12-paxos-accept/index.html');
  for (const { path, html } of lessons) {
    const unmarked = html
      .slice(html.indexOf('<main'))
      .replaceAll(/<(p|li)><strong>In a terminal:<\/strong>.*?<\/\1>/gs, '');
    expect([path, unmarked.match(/(?:\bnpx |\bnpm |<code>grade ).*/g)]).toEqual([path, null]);
    expect(html).toContain('Steps</h2>\n<p>Write your code in');
  }
});

describe.runIf(hasBrowser())('in a browser', () => {
  test('a visitor without JavaScript reaches the first lesson in one click', async () => {
    const { page, problems } = await openSitePage(server, '', { javaScriptEnabled: false });
    expect(await page.locator('#home-cluster').isVisible()).toBe(false);
    await page.getByRole('link', { name: 'Start task 1' }).click();
    await page.getByRole('heading', { name: 'Step 1:' }).waitFor();
    expect(await page.locator('.prose').innerText()).toContain('log-replication.ts');
    expect(await page.getByRole('button', { name: 'Watch it run' }).count()).toBe(0);
    expect(await page.getByRole('link', { name: 'hasty-leader' }).getAttribute('href')).toBe(
      '../../play/?task=task-01-log-replication&puzzle=hasty-leader',
    );
    await page.getByRole('link', { name: 'Next Task 2' }).click();
    expect(await page.getByRole('heading', { level: 1 }).innerText()).toBe('Log matching');
    expect(problems).toEqual([]);
  });

  test('a visitor crashes the leader on the home page, and follows a scene of the introduction', async () => {
    const { page, problems } = await openSitePage(server);
    const leader = page.locator('.ring-node.is-leads b');
    const oldLeader = await leader.innerText();
    const cluster = page.locator('#home-cluster');
    expect(await cluster.innerText()).toMatch(/^The leader copies/);
    expect(await cluster.innerText()).not.toMatch(/Arrowheads|thinks|commitIndex/);
    const controls = cluster.locator(':is(button, select, input):not(.ring-area *):visible');
    expect((await controls.allInnerTexts()).join()).toMatch(/^ ?Pause,Crash the leader,Repair,More controls$/);
    await page.getByRole('button', { name: 'More controls' }).click();
    await page.getByLabel('Speed').selectOption('4');
    await page.getByRole('button', { name: 'Crash the leader' }).click();
    await leader.filter({ hasNotText: oldLeader }).waitFor();
    await page.getByRole('button', { name: 'Pause' }).click();
    expect(await page.locator('.ring-node.is-down b').innerText()).toBe(oldLeader);
    expect(await accessibilityProblems(page)).toEqual([]);

    await page.getByRole('link', { name: 'introduction', exact: true }).click();
    const scene = page.locator('[data-scene=write]');
    await scene.scrollIntoViewIfNeeded();
    await scene.getByLabel('Speed').selectOption('4');
    // An open inspector must not keep the scene waiting.
    await scene.locator('.ring-node').first().click();
    for (const name of [/^Send S\d a write$/, 'Deliver the entry', 'Deliver the reply', 'Tell the followers'])
      await scene.getByRole('button', { name }).click();
    await scene.getByText('All three servers hold the same data.').waitFor();
    expect(await scene.locator('tbody .is-committed').count()).toBe(3);
    expect(await scene.locator('img').isVisible()).toBe(false);
    expect(await accessibilityProblems(page)).toEqual([]);
    await page.emulateMedia({ media: 'print' });
    expect(await scene.locator('img').isVisible()).toBe(true);
    expect(problems).toEqual([]);
  });

  test.each([PHONE, { width: 1280, height: 720 }])('the first screen leads to the route at %o', async (viewport) => {
    const { page } = await openSitePage(server, '', { viewport });
    const link = page.getByRole('link', { name: 'ten-day route' });
    const box = await link.boundingBox();
    expect(box && box.y + box.height).toBeLessThan(viewport.height);
    await link.click();
    expect(await page.getByRole('link', { name: 'quiz on elections' }).getAttribute('href')).toMatch(
      /^\.\.\/quiz\/\?topic=elections&count=\d+$/,
    );
    await page.close();
  });

  test('the home page loads at most 200 KB for its cluster', async () => {
    expect(await homeClusterBytes(await sharedBrowser(), server.url)).toBeLessThanOrEqual(200_000);
  });

  test.each([660, 1366])('a comparison keeps its column headings in view at a width of %i', async (width) => {
    const path = 'comparisons/raft-multi-paxos-viewstamped-replication/';
    const { page } = await openSitePage(server, path, { viewport: { width, height: 500 } });
    await page.locator('tbody tr').last().scrollIntoViewIfNeeded();
    const header = await page.locator('.site-header').boundingBox();
    const heading = await page.getByRole('columnheader', { name: 'Multi-Paxos' }).boundingBox();
    expect(heading?.y).toBeCloseTo(header ? Math.max(0, header.y + header.height) : NaN, 0);
    expect(await page.evaluate<number>('document.documentElement.scrollWidth')).toBeLessThanOrEqual(width);
  });

  test('no lesson or reference is wider than a phone', async () => {
    const { page } = await openSitePage(server, '', { javaScriptEnabled: false, viewport: PHONE });
    const tooWide = [];
    for (const path of pages) {
      await page.goto(server.url + path);
      if ((await page.evaluate<number>('document.documentElement.scrollWidth')) > PHONE.width) tooWide.push(path);
    }
    expect(tooWide).toEqual([]);
  });

  test.each([
    ['light', { width: 1400, height: 900 }],
    ['dark', PHONE],
  ] as const)('axe finds nothing in the %s theme', async (colorScheme, viewport) => {
    const { page, problems } = await openSitePage(server, '', { colorScheme, viewport });
    for (const path of ['', 'introduction/', 'reference/', 'comparisons/crash-byzantine/', `${FIRST_TASK}contract/`]) {
      await page.goto(server.url + path);
      expect([path, await accessibilityProblems(page)]).toEqual([path, []]);
    }
    expect(problems).toEqual([]);
  });

  test('the search loads on request, and leads by keyboard to a definition or a covered step', async () => {
    const { page, problems } = await openSitePage(server, FIRST_TASK);
    const searchFor = async (query: string) => {
      await page.keyboard.press('/');
      await page.getByRole('combobox', { name: 'Search' }).fill(query);
      await page.locator('#search-hits').waitFor();
    };
    await page.locator('.cm-content').press('/');
    await page.getByRole('tab', { name: 'Result' }).click();
    expect(await page.evaluate(`performance.getEntries().some(({ name }) => name.includes('/search'))`)).toBe(false);
    await searchFor('count only real copies');
    expect(await accessibilityProblems(page)).toEqual([]);
    await page.keyboard.press('Enter');
    await page.locator('#step-5-count-only-real-copies:target').waitFor();
    await page.locator('.search-dialog').waitFor({ state: 'detached' });
    await searchFor('ctx.primaryOf');
    const second = await page.getByRole('option').nth(1).getAttribute('href');
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await page.locator('tr:target', { hasText: 'ctx.primaryOf' }).waitFor();
    expect(page.url()).toBe(second);
    expect(problems).toEqual([]);
  });

  test('the search says when it could not be loaded, and when it finds nothing', async () => {
    const { page } = await openSitePage(server, 'glossary/', { viewport: PHONE });
    const button = page.getByRole('button', { name: 'Search' });
    await page.route('**/search.json', (route) => route.abort(), { times: 1 });
    await button.click();
    await page.getByRole('alert').getByText('The search could not be loaded').waitFor();
    await button.click();
    await page.getByRole('combobox').fill('xyzzyq');
    await page.getByText('Nothing mentions “xyzzyq”').waitFor();
    await page.getByRole('combobox').fill('does the leader need a xyzzyq');
    await page.getByText('no page of the workbook mentions “xyzzyq”. These match only in part.').waitFor();
    await page.keyboard.press('Escape');
    await button.and(page.locator(':focus')).waitFor();
  });

  test("a figure's run loads on request and plays to its violation", async () => {
    const { page, problems } = await openSitePage(server, 'tasks/electives/whole-raft/');
    const button = page.getByRole('button', { name: 'Watch it run' });
    await page.route('**/*.run.json', (route) => route.fulfill({ json: [{ name: '', diagram: {} }] }), { times: 1 });
    await button.click();
    await page.getByRole('alert').getByText('This run could not be shown').waitFor();

    await button.press('Enter');
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('button', { name: 'Pause' }).and(page.locator(':focus')).waitFor();
    await dialog.getByRole('button', { name: 'Go to the violation' }).click();
    await dialog.getByText('✗ S1 and S2 are both leaders in term 1.').waitFor();
    expect(await accessibilityProblems(page)).toEqual([]);
    await page.keyboard.press('Escape');
    await button.and(page.locator(':focus')).waitFor();
    expect(await page.getByText('This run could not be shown').count()).toBe(0);
    // The damaged file's error is the only one.
    expect(problems).toHaveLength(1);
  });

  test.each([
    { width: 1280, height: 720 },
    { width: 360, height: 740 },
  ])('the home page has all tasks on its first screen, at $width pixels', async (viewport) => {
    const { page } = await openSitePage(server);
    await page.setViewportSize(viewport);
    expect(await page.locator('.strip a').count()).toBeGreaterThan(1);
    const { y, height } = (await page.locator('.strip').boundingBox()) ?? { y: Infinity, height: 0 };
    expect(y + height).toBeLessThan(viewport.height);
  });

  test('the home page follows the work in another tab', async () => {
    const home = await openSitePage(server);
    const { page } = await openSitePage(server, FIRST_TASK, home.page.context());
    const reference = new URL('../../../../../solutions/task-01-log-replication/log-replication.ts', import.meta.url);
    await write(page, readFileSync(reference, 'utf8'));
    await home.page.getByRole('link', { name: 'Continue task 1' }).waitFor();
    await page.keyboard.press('Control+Enter');
    await home.page.getByRole('link', { name: 'Start task 2' }).waitFor({ timeout: 120_000 });
    await home.page.reload();
    await home.page.getByText('1 of 20 tasks done').waitFor();
    await home.page.locator('.strip a:has(.is-solved)').click();
    expect(home.page.url()).toBe(server.url + FIRST_TASK);
    expect(home.problems).toEqual([]);
  });

  test('a page that is opened from disk says that it needs a server', async () => {
    const { page } = await openPage(join(folder, 'index.html'));
    expect(await page.getByRole('alert').innerText()).toContain("can't run from a file");
    expect(await (await openSitePage(server)).page.getByRole('alert').count()).toBe(0);
  });
});
