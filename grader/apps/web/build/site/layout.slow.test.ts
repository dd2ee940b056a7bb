import type { Locator, Page } from 'playwright-core';
import { beforeAll, describe, expect, test } from 'vitest';
import { accessibilityProblems, hasBrowser } from '../../../../testing/browser.ts';
import { buildTestSite, openSitePage, serveTestSite } from '../../../../testing/site.ts';
import type { SiteServer } from './serve-site.ts';

const TASK = 'task-05-election-restriction';
const TENDERMINT = 'task-20-tendermint';
const LAPTOP = { viewport: { width: 1280, height: 720 } };
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true };

const boxOf = async (element: Locator) => (await element.boundingBox()) ?? expect.fail('The element is not shown.');
const bottomOf = (element: Locator) => boxOf(element).then(({ y, height }) => y + height);
const widthOf = async (page: Page, selector: string) => Math.round((await boxOf(page.locator(selector))).width);

describe.runIf(hasBrowser())('the layout of the site', () => {
  let site: SiteServer;
  beforeAll(async () => {
    site = await serveTestSite(await buildTestSite());
  });

  test('a cluster says that it is paused while a server is inspected, and one click resumes it', async () => {
    const { page } = await openSitePage(site, '', LAPTOP);
    const notice = page.getByText('Paused until you close this');
    await page.locator('[data-node=S2]').press('Enter');
    await notice.waitFor();
    const time = await page.locator('.time-now').innerText();
    await page.getByRole('button', { name: 'Run', exact: true }).click();
    await page.locator('.time-now', { hasNotText: time }).waitFor({ state: 'attached' });
    expect(await page.locator('.inspector').count()).toBe(0);

    // Closing the inspector doesn't end the user's own pause.
    await page.getByRole('button', { name: 'Pause' }).click();
    await page.locator('[data-node=S2]').press('Enter');
    await page.locator('.inspector').waitFor();
    expect(await notice.count()).toBe(0);
  });

  test('the earlier events scroll back to the first one', async () => {
    const { page } = await openSitePage(site, `play/?task=${TENDERMINT}`, LAPTOP);
    const list = page.getByRole('list', { name: 'Earlier events' });
    const oldest = list.locator('li').last();
    const first = await oldest.innerText();
    await page.getByLabel('Speed').selectOption('4');
    await oldest.filter({ hasNotText: first }).waitFor({ timeout: 120_000 });
    await page.getByRole('button', { name: 'Pause' }).click();
    await expect.poll(() => list.press('PageDown').then(() => oldest.innerText())).toBe(first);
  });

  test.each(['', `play/?task=${TENDERMINT}`])('a phone shows the servers and the main button of /%s', async (path) => {
    const { page } = await openSitePage(site, path, { ...PHONE, reducedMotion: 'reduce' });
    const button = page.getByRole('button', { name: /^Crash the/ });
    expect(await bottomOf(button)).toBeLessThanOrEqual(PHONE.viewport.height);
    expect(await bottomOf(page.locator('.cluster-picture'))).toBeLessThan((await boxOf(button)).y);
    expect(await accessibilityProblems(page)).toEqual([]);
  });

  test('a phone keeps formulas on one line, and lets a wide figure scroll instead of shrinking it', async () => {
    const viewport = { width: 375, height: 667 };
    const { page } = await openSitePage(site, 'tasks/task-19-fault-threshold/', { viewport });
    await page.evaluate(`for (const fold of document.querySelectorAll('.lesson details')) fold.open = true`);
    const lineCounts = `[...document.querySelectorAll('.lesson .formula')].map((one) => one.getClientRects().length)`;
    expect(new Set(await page.evaluate<number[]>(lineCounts))).toEqual(new Set([1]));
    const scales = await page.evaluate<number[]>('[...document.images].map((one) => one.width / one.naturalWidth)');
    expect(Math.min(...scales)).toBeCloseTo(0.85);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(viewport.width);
    await page.locator('.figure-frame[tabindex]').press('ArrowRight');
    await expect.poll(() => page.evaluate('document.activeElement.scrollLeft')).toBeGreaterThan(0);
    await page.setViewportSize({ width: 900, height: 667 });
    await expect.poll(() => page.locator('.figure-frame[tabindex]').count()).toBe(0);
  });

  test('a page names itself for link previews', async () => {
    const { page } = await openSitePage(site, '', { javaScriptEnabled: false });
    expect(await page.locator('[property="og:title"]').getAttribute('content')).toBe(await page.title());
  });

  test('dividers resize the panes by pointer and keyboard, within limits, and are remembered', async () => {
    const { page, problems } = await openSitePage(site, `tasks/${TASK}/`, LAPTOP);
    const divider = page.getByRole('separator', { name: 'Width of the editor' });
    const { x } = await boxOf(divider);
    const initial = await widthOf(page, '#workbench');
    await page.mouse.move(x + 3, 300);
    await page.mouse.down();
    await page.mouse.move(x + 203, 300);
    await page.mouse.up();
    await page.reload();
    await expect.poll(() => widthOf(page, '#workbench')).toBe(initial - 200);
    await divider.press('ArrowLeft');
    expect(await widthOf(page, '#workbench')).toBeGreaterThan(initial - 200);
    await divider.press('End');
    expect(await widthOf(page, '#content')).toBe(384);
    await expect.poll(() => divider.getAttribute('aria-valuenow')).toBe('70');
    await divider.dblclick();
    expect(await widthOf(page, '#workbench')).toBe(initial);

    const rowDivider = page.getByRole('separator', { name: 'Height of the requirement' });
    const { y } = await boxOf(rowDivider);
    await rowDivider.press('ArrowDown');
    expect((await boxOf(rowDivider)).y).toBeGreaterThan(y);
    await rowDivider.press('Enter');
    expect((await boxOf(rowDivider)).y).toBe(y);
    expect(await accessibilityProblems(page, { exclude: ['.lesson'] })).toEqual([]);

    await page.setViewportSize({ width: 1920, height: 1080 });
    await divider.press('Home');
    await page.getByRole('separator', { name: 'Width of the lesson' }).press('End');
    const widths = ['#content', '#pane-result', '#workbench'].map((pane) => widthOf(page, pane));
    expect(await Promise.all(widths)).toEqual([1152, 384, 384]);
    expect(problems).toEqual([]);
  });

  test('a divider shares the Cluster tab between the picture and the logs', async () => {
    const { page, problems } = await openSitePage(site, `tasks/${TASK}/`, LAPTOP);
    await page.getByRole('tab', { name: 'Cluster' }).click();
    await page.getByRole('button', { name: 'Pause' }).click();
    const divider = page.getByRole('separator', { name: 'Height of the logs' });
    const heightAfter = async (key: string) => {
      await divider.press(key);
      expect(await bottomOf(page.locator('.time-controls'))).toBeLessThanOrEqual(LAPTOP.viewport.height);
      return (await boxOf(page.locator('.task-cluster .cluster-picture'))).height;
    };
    const initial = await heightAfter('Enter');
    expect(await heightAfter('Home')).toBeGreaterThan(initial);
    expect(await heightAfter('End')).toBeLessThan(initial);
    expect(await heightAfter('Enter')).toBe(initial);
    expect(problems).toEqual([]);
  });

  test.each([LAPTOP, PHONE])("a requirement's list and eight steps fit at $viewport.width px", async (device) => {
    const { page } = await openSitePage(site, `tasks/${TASK}/`, device);
    if (device === PHONE) await page.getByRole('tab', { name: 'Code' }).click();
    const shown = page.locator('#requirement ul').first();
    const inLesson = page.locator('.lesson p:has-text("Your code must:") + ul').first();
    expect(await shown.textContent()).toBe(await inLesson.textContent());
    // The box is filled again when the stored result has been read.
    await expect.poll(() => bottomOf(shown)).toBeLessThanOrEqual(device.viewport.height);

    const bar = await boxOf(page.locator('.pane-bar'));
    await page.evaluate(`{
      document.querySelector('#tab-result .badge').append('18/20');
      const steps = document.querySelector('.step-marks');
      while (steps.querySelectorAll('a').length < 8) steps.append(steps.lastElementChild.cloneNode(true));
    }`);
    expect(await boxOf(page.locator('.pane-bar'))).toEqual(bar);
    const last = await boxOf(page.locator('.step-marks a').last());
    expect(last.x + last.width).toBeLessThanOrEqual(bar.width);
  });
});
