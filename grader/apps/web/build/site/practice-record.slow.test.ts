import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { beforeAll, describe, expect, test } from 'vitest';
import { accessibilityProblems, hasBrowser } from '../../../../testing/browser.ts';
import { buildTestSite, FIRST_TASKS, openSitePage, serveTestSite } from '../../../../testing/site.ts';
import type { SiteServer } from './serve-site.ts';

const PHONE = { viewport: { width: 375, height: 667 }, hasTouch: true };
const QUIZ = 'quiz/?topic=commitment&seed=5&count=2';

const tap = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).tap();

/** Presses the first button, and taps the second as soon as it has appeared, wherever that is. */
async function tapTwice(page: Page, first: string, second: string | RegExp): Promise<void> {
  await page.getByRole('button', { name: first }).tap({ trial: true });
  // However slow the machine, no time passes between the two.
  await page.clock.pauseAt(await page.evaluate<number>('Date.now() + 60_000'));
  await page.getByRole('button', { name: first }).dispatchEvent('click');
  await page.getByRole('button', { name: second }).tap({ force: true });
  await page.clock.resume();
}

describe.runIf(hasBrowser())('practice on the site', () => {
  let site: SiteServer;
  beforeAll(async () => {
    site = await serveTestSite(await buildTestSite({ tasks: FIRST_TASKS }));
  });

  test('a double tap rates no card and skips no verdict', async () => {
    const { page, problems } = await openSitePage(site, 'interview/', PHONE);
    await page.clock.install();
    await tapTwice(page, 'Show the answer', /^good/);
    expect(await page.locator('.drill .prose').count()).toBe(1);
    expect(await page.locator('.question-counts').textContent()).toMatch(/: \d+ new$/);

    await page.goto(site.url + QUIZ);
    await page.getByLabel('Your answer').fill('0');
    await tapTwice(page, 'Check', 'Next question');
    expect(await page.locator('.quiz h3').textContent()).toContain('Not quite');
    await tapTwice(page, 'Next question', 'Skip');
    expect(await page.locator('.quiz h2').textContent()).toContain('2 of 2');
    expect(await page.locator('.quiz h3').count()).toBe(0);
    expect(problems).toEqual([]);
  });

  test("a repeated or held Enter on a rating doesn't reveal the next answer", async () => {
    const { page } = await openSitePage(site, 'interview/');
    await page.clock.install();
    await page.getByRole('button', { name: 'Show the answer' }).click();
    await page.getByRole('button', { name: /^good/ }).focus();
    await page.clock.pauseAt(await page.evaluate<number>('Date.now() + 60_000'));
    await page.keyboard.press('Enter');
    await page.keyboard.down('Enter');
    await page.clock.runFor(2000);
    await page.keyboard.down('Enter');
    await page.keyboard.up('Enter');
    expect(await page.locator('.drill .prose').count()).toBe(0);
    await page.clock.runFor(2000);
    await page.keyboard.press('Enter');
    expect(await page.locator('.drill .prose').count()).toBe(1);
  });

  test('undone ratings leave no trace', async () => {
    const { page, problems } = await openSitePage(site, 'interview/', PHONE);
    const first = await page.locator('.drill h2').textContent();
    for (const grade of [/^again/, /^easy/]) {
      await tap(page, 'Show the answer');
      await tap(page, grade);
    }
    expect(await accessibilityProblems(page)).toEqual([]);
    await tap(page, 'Undo');
    await page.keyboard.press('u');
    expect(await page.locator('.drill h2').textContent()).toBe(first);
    expect(await page.locator('.drill').textContent()).toMatch(/^Task.*New · 10 to go/);
    expect(await page.locator('.question-counts').textContent()).toMatch(/: \d+ new$/);
    await page.goto(`${site.url}work/`);
    await page.getByText('Your record appears here').waitFor();
    expect(problems).toEqual([]);
  });

  test('the record is on the home page and in "Your work", and moves with a download', async () => {
    const { page, problems } = await openSitePage(site, QUIZ, PHONE);
    await page.getByLabel('Your answer').fill('0');
    await tap(page, 'Check');
    await page.goto(`${site.url}interview/?task=task-01`);
    await tap(page, 'Show the answer');
    await tap(page, /^easy/);

    await page.goto(site.url);
    await page.getByText(/Quiz: 0 of 1 right. Cards: 1 of \d+ seen, 1 due/).waitFor();
    await page.getByRole('link', { name: 'See your record' }).tap();
    await page.locator('.record').first().waitFor();
    const rows = await page.locator('.record tbody tr').allInnerTexts();
    expect(rows.map((row) => row.replaceAll(/\s+/g, ' ').trim())).toEqual([
      'Commitment a wrong quiz answer Cards Quiz 0 of 1 0 of 5 1',
      expect.stringMatching(/^Log replication Cards Quiz – 1 of \d+ 0$/),
      'Today 0 of 1 1 1 of 1',
    ]);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(375);
    expect(await accessibilityProblems(page)).toEqual([]);

    const [download] = await Promise.all([page.waitForEvent('download'), tap(page, 'Download your work')]);
    const { page: other } = await openSitePage(site, 'work/');
    const zip = { name: 'work.zip', mimeType: 'application/zip', buffer: readFileSync(await download.path()) };
    for (const summary of ['Imported 1 quiz answer and 1 card rating.', 'Nothing new was imported.']) {
      await other.locator('input[type=file]').setInputFiles(zip);
      await other.getByText(summary).waitFor();
      await other.getByText('Quiz: 0 of 1 right').waitFor();
    }
    await other.getByRole('link', { name: 'Quiz: Commitment' }).click();
    await other.locator('.quiz h2').waitFor();
    expect(problems).toEqual([]);
  });
});
