import { cpSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { beforeAll, describe, expect, test } from 'vitest';
import { hasBrowser } from '../../../../testing/browser.ts';
import { scratchFolder } from '../../../../testing/scratch.ts';
import { buildTestSite, FIRST_TASKS, newProfile, openSitePage, serveTestSite } from '../../../../testing/site.ts';
import { serveSite } from './serve-site.ts';

const TASK = 'task-03-commitment';

const assetsOf = (site: string) =>
  readdirSync(join(site, 'assets'))
    .map((version) => `assets/${version}/`)
    .join();
const statusOf = (page: Page) => expect.poll(() => page.locator('#site-status').innerText());
const cacheNames = (page: Page) => page.evaluate<string[]>('caches.keys()');
const canFetch = (page: Page, url: string) =>
  page.evaluate<boolean>(`fetch(${JSON.stringify(url)}).then(({ ok }) => ok, () => false)`);

describe.runIf(hasBrowser())('the service worker', () => {
  let first: string;
  let second: string;

  beforeAll(async () => {
    first = await buildTestSite({ tasks: FIRST_TASKS });
    second = await buildTestSite({ tasks: [TASK], hasSolutions: false });
  });

  test('serves the whole site after one visit, at every form of address, and asks no other host', async () => {
    const server = await serveSite(first, 0, '/some/where/');
    const profile = await newProfile({ serviceWorkers: 'allow' });
    const requests: string[] = [];
    profile.on('request', (request) => requests.push(request.url()));
    const { page, problems } = await openSitePage(server, 'glossary/', profile);
    await statusOf(page).toBe('Available offline');
    // A host's other programs can delete its caches.
    await page.evaluate('caches.keys().then(([name]) => caches.delete(name))');
    await page.reload();
    await statusOf(page).toBe('Available offline');
    await server.close();

    for (const ending of ['/', '/index.html', '/?from=mail#steps', '?from=mail']) {
      await page.goto(`${server.url}tasks/${TASK}${ending}`);
      expect(await page.getByRole('heading', { level: 1 }).innerText()).toBe('Commitment');
    }
    for (const name of readdirSync(join(first, assetsOf(first))))
      expect([name, await canFetch(page, server.url + assetsOf(first) + name)]).toEqual([name, true]);
    expect(await page.evaluate('[...document.images].map((image) => image.naturalWidth > 0)')).toEqual([
      true,
      true,
      true,
    ]);
    await page.getByRole('button', { name: 'Search' }).click();
    await page.getByRole('combobox', { name: 'Search' }).fill('quorum');
    await page.getByRole('option').first().click();
    await page.locator('#quorum:target').waitFor();
    await page.getByRole('link', { name: 'The Consensus' }).click();
    await statusOf(page).toBe('Available offline');
    expect(requests.filter((url) => !url.startsWith(server.url) && !url.startsWith('blob:'))).toEqual([]);
    expect(problems).toEqual([]);
  });

  test("shows its progress during a first visit, also on a phone's task page", async () => {
    const profile = await newProfile({ serviceWorkers: 'allow', viewport: { width: 375, height: 667 } });
    const { promise: released, resolve: release } = Promise.withResolvers<null>();
    await profile.route('**/glossary/', (route) => released.then(() => route.continue()));
    const { page } = await openSitePage(await serveTestSite(first), `tasks/${TASK}/`, profile);
    await statusOf(page).toBe('Saving for offline use… 99%');
    expect(await page.evaluate(`getComputedStyle(document.querySelector('#site-status')).clipPath`)).toBe('none');
    const bar = await page.locator('.pane-bar').boundingBox();
    release(null);
    await statusOf(page).toBe('Available offline');
    expect(await page.locator('.pane-bar').boundingBox()).toEqual(bar);
  });

  test('caches no wrong answer, replaces one that is already cached, and recovers with the host', async () => {
    const host = scratchFolder();
    cpSync(first, host, { recursive: true });
    const server = await serveTestSite(host);
    const asset = `${assetsOf(first)}suites-${TASK}.json`;
    const url = JSON.stringify(server.url + asset);
    const original = readFileSync(join(first, asset), 'utf8');
    const breakHost = () => writeFileSync(join(host, asset), '<!doctype html>Sign in');
    const repairHost = async () => {
      writeFileSync(join(host, asset), original);
      await page.evaluate(`dispatchEvent(new Event('online'))`);
      await statusOf(page).toBe('Available offline');
    };
    // The worker of an earlier release would have stored this.
    const poison = (cache: string) =>
      page.evaluate(
        `caches.open(${JSON.stringify(cache)}).then((cache) => cache.put(${url}, new Response('Sign in')))`,
      );

    breakHost();
    const { page } = await openSitePage(server, 'glossary/', { serviceWorkers: 'allow' });
    await poison(`${server.url}${assetsOf(first)} earlier`);
    await expect.poll(() => cacheNames(page)).toHaveLength(2);
    // A browser drops the registration if its first installation fails.
    await expect.poll(() => page.evaluate('navigator.serviceWorker.getRegistration().then((one) => !one)')).toBe(true);
    await statusOf(page).toBe('Not saved for offline use');
    await repairHost();

    breakHost();
    for (const name of await cacheNames(page)) await poison(name);
    await page.evaluate(`dispatchEvent(new Event('online'))`);
    await statusOf(page).toBe('Not saved for offline use');
    await repairHost();
    breakHost();
    expect(await page.evaluate(`fetch(${url}).then((response) => response.text())`)).toBe(original);
  });

  test('links from a missing page to the site, under any path', async () => {
    const server = await serveTestSite(first);
    const { page } = await openSitePage(server, 'tasks/task-20-tendermint/contract/');
    expect(await page.getByRole('heading').innerText()).toBe('Page not found');
    await page.getByRole('link', { name: 'Your work' }).click();
    await page.waitForURL(`${server.url}work/`);
  });

  test('updates without downloading the unchanged compilers', async () => {
    const host = scratchFolder();
    cpSync(first, host, { recursive: true });
    const server = await serveTestSite(host);
    const { page } = await openSitePage(server, 'glossary/', { serviceWorkers: 'allow' });
    await statusOf(page).toBe('Available offline');

    rmSync(join(host, 'assets'), { recursive: true });
    cpSync(second, host, { recursive: true });
    const folder = join(host, assetsOf(second));
    const compilers = readdirSync(folder).filter((name) => statSync(join(folder, name)).size > 3_000_000);
    expect(compilers).toHaveLength(2);
    // An update that asked the host for them would never finish.
    for (const name of compilers) rmSync(join(folder, name));
    await page.evaluate(`dispatchEvent(new Event('online'))`);
    await page.getByRole('button', { name: 'Reload' }).click();
    await statusOf(page).toBe('Available offline');

    const assets = server.url + assetsOf(second);
    for (const name of compilers) expect(await canFetch(page, assets + name)).toBe(true);
    expect(await page.evaluate(`fetch('${assets}book.json').then((response) => response.text())`)).toBe(
      readFileSync(join(folder, 'book.json'), 'utf8'),
    );
  });

  test('keeps an old tab working after a redeployment, and leaves a site in a subfolder alone', async () => {
    const host = scratchFolder();
    const deploy = (site: string) => {
      rmSync(join(host, 'assets'), { recursive: true, force: true });
      cpSync(site, host, { recursive: true });
    };
    deploy(first);
    cpSync(first, join(host, 'other'), { recursive: true });
    const server = await serveTestSite(host, '/');
    const profile = await newProfile({ serviceWorkers: 'allow' });
    const { page: oldTab } = await openSitePage(server, '', profile);
    await statusOf(oldTab).toBe('Available offline');
    const { page: otherSite } = await openSitePage(server, 'other/', profile);
    await statusOf(otherSite).toBe('Available offline');
    await otherSite.close();
    const [oldCache, otherCache] = await cacheNames(oldTab);

    deploy(second);
    const { page: newTab } = await openSitePage(server, '', profile);
    for (const tab of [oldTab, newTab]) await statusOf(tab).toContain('The site was updated.');
    await newTab.getByRole('button', { name: 'Reload' }).click();
    await statusOf(newTab).toBe('Available offline');
    expect(await newTab.content()).toContain(assetsOf(second));
    expect(await cacheNames(newTab)).toContain(oldCache);
    expect(await canFetch(oldTab, `${assetsOf(first)}book.json`)).toBe(true);

    await oldTab.getByRole('button', { name: 'Reload' }).click();
    await statusOf(oldTab).toBe('Available offline');
    expect(await cacheNames(oldTab)).toEqual([otherCache, expect.stringContaining(assetsOf(second))]);
  });
});
