import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { beforeAll, describe, expect, test } from 'vitest';
import { choose, readTraceHash } from '../../../../testing/cli/cluster-page.ts';
import { failedRuns } from '../../../../learning/play/failed-runs.ts';
import { accessibilityProblems, hasBrowser } from '../../../../testing/browser.ts';
import { FAULT_LABEL } from '../../../../learning/report/views/shared-texts.ts';
import { addLearner, type SiteLearner } from '../../../../testing/site-learner.ts';
import { buildTestSite, openSitePage, serveTestSite } from '../../../../testing/site.ts';
import { write } from '../../../../testing/site/workbench.ts';
import type { SiteServer } from './serve-site.ts';

const task = 'task-05-election-restriction';
const reference = readFileSync(new URL(`../../../../../solutions/${task}/election.ts`, import.meta.url), 'utf8');

const noticeOf = (page: Page) => page.locator('#app .notice').textContent();

describe.runIf(hasBrowser())('the play and puzzle pages', () => {
  let site: SiteServer;
  let learner: SiteLearner;
  beforeAll(async () => {
    const folder = await buildTestSite({ tasks: [task, 'task-19-fault-threshold', 'task-20-tendermint'] });
    site = await serveTestSite(folder);
    learner = await addLearner(folder, site);
  });

  test('runs ungraded code only when asked, and without the storage and network APIs', async () => {
    const { page, problems } = await openSitePage(site, 'play/', { reducedMotion: 'reduce' });
    const print = "console.log('<b>mine</b>', typeof indexedDB, typeof fetch, atLoad);";
    const source = `const atLoad = typeof caches;\n${reference.replace('state.currentTerm += 1;', `$& ${print}`)}`;
    await learner.save(page, task, source);
    await page.getByRole('link', { name: 'Task 5' }).click();
    expect(await noticeOf(page)).toContain("You haven't graded this version of election.ts");
    await page.keyboard.press('Space');
    expect(await page.locator('.play-page, button:focus').count()).toBe(0);
    await page.getByRole('button', { name: 'Run this code' }).click();
    await choose(page, 'S1 election');
    expect(await page.locator('.cluster-print').textContent()).toContain('<b>mine</b> undefined undefined undefined');
    expect(await accessibilityProblems(page)).toEqual([]);

    const editor = await openSitePage(site, 'puzzles/', page.context());
    await learner.save(editor.page, task, reference.replace('state.currentTerm += 1;', 'state.currentTerm += ;'));
    await page.getByRole('button', { name: 'Play this run with the new code' }).click();
    expect(await noticeOf(page)).toMatch(/can't be compiled.*election\.ts:\d+.*currentTerm \+= ;/s);
    expect(problems).toEqual([]);
  });

  test('opens a failed run of the last grading just before its failure', async () => {
    const { page, problems } = await openSitePage(site, 'puzzles/');
    const result = await learner.grade(page, task, reference.replace('isCurrentTerm && canVote', 'isCurrentTerm'));
    const [run] = failedRuns(result);
    await page.goto(`${site.url}play/?task=${task}#${run?.name}`);
    await page.locator('.cluster-notice', { hasText: 'This run failed in your last grading' }).waitFor();
    await page.keyboard.press('ArrowRight');
    await page.locator('.cluster-ending', { hasText: `${FAULT_LABEL}: onRequestVote` }).waitFor();
    expect(await accessibilityProblems(page)).toEqual([]);

    const hash = await readTraceHash(page);
    await page.getByRole('link', { name: 'Skip to the content' }).press('Enter');
    await page.waitForURL(({ hash }) => hash !== '#content');
    await page.reload();
    expect(await readTraceHash(page)).toBe(hash);
    expect(problems).toEqual([]);
  });

  test('the Cluster tab keeps its switches, returns to a run with its old code, and says how to replay it', async () => {
    const { page, problems } = await openSitePage(site, `tasks/${task}/`, { reducedMotion: 'reduce' });
    const click = (name: string): Promise<void> => page.getByRole('button', { name }).click();
    await write(page, reference.replace('state.currentTerm += 1;', 'state.currentTerm += 7;'));
    await page.getByRole('tab', { name: 'Cluster' }).click();
    await click('Run your code');
    await page.getByLabel('Random faults').check();
    await choose(page, 'S1 election');
    const hash = await readTraceHash(page);
    for (const [source, outcome] of [
      [reference, '.play-view'],
      ['export const = ;', '.task-cluster-start pre'],
    ] as const) {
      await write(page, source);
      await click('Start over');
      await page.locator(`${outcome}:not([data-hash="${hash}"])`).waitFor();
      await click('Previous run');
      await page.locator(`.play-view[data-hash="${hash}"]`).waitFor();
    }
    expect(await page.getByLabel('Random faults').isChecked()).toBe(true);
    await click('Save run');
    expect(await page.locator('.save-notice').innerText()).toContain('npx grade replay task-05 --schedule=');
    expect(problems).toEqual([]);
  });

  test('records a solved puzzle, and shows its bug', async () => {
    const { page, problems } = await openSitePage(site, 'puzzles/');
    await page.getByText('10 puzzles, 0 solved.').waitFor();
    expect(await page.locator('.puzzle-group h2').allTextContents()).toEqual(['Easy', 'Medium', 'Hard']);
    await page.getByRole('link', { name: 'two-leaders' }).click();
    const steps =
      'S1 election, S1 disk write, S2 RequestVote, S2 disk write, S1 from S2, S2 crash, S2 restart, S3 election, S3 disk write, S2 from S3, S3 from S2';
    await choose(page, ...steps.split(', '));
    expect(await page.locator('.puzzle-solved', { hasText: 'Solved' }).textContent()).toContain(
      'Solved: par 11, you took 11.',
    );
    await page.locator('.cluster-ending', { hasText: `${FAULT_LABEL}: onRequestVote` }).waitFor();
    expect(await page.locator('.puzzle-fix pre').isVisible()).toBe(false);
    await page.getByText('This shows part of the reference solution').click();
    await page.locator('.puzzle-fix .of-second', { hasText: 'state.votedFor !== before.vote' }).waitFor();
    expect(await page.locator('#app').textContent()).not.toMatch(/npx|Your code/);
    expect(await accessibilityProblems(page)).toEqual([]);

    await page.getByRole('link', { name: 'Choose another puzzle' }).click();
    expect(await page.locator('.is-solved').textContent()).toMatch(/^two-leaders✓ Solved in 11/);
    expect(await accessibilityProblems(page)).toEqual([]);
    expect(problems).toEqual([]);
  });

  test('plays the reference of an unwritten task, in a cluster of the chosen size', async () => {
    const { page, problems } = await openSitePage(site, 'play/?task=task-20&servers=99&byzantine=S2');
    await page.getByText('the cluster runs the reference solution').waitFor();
    await page.getByLabel('Servers').selectOption('5');
    await page.locator('[data-node="S5"]').waitFor();
    expect(await page.getByLabel('Byzantine').inputValue()).toBe('S2');
    await page.locator('[data-node="S2"]', { hasText: 'Byzantine' }).waitFor();
    await page.locator('.log-tally').first().waitFor();
    expect(problems).toEqual([]);
  });

  test("explains an address that can't be played, and links onwards", async () => {
    const { page, problems } = await openSitePage(site, 'puzzles/');
    for (const [query, message, onwards] of [
      ['task=task-19-fault-threshold', 'does not run inside a single server', 'Back to the task'],
      ['task=<i>x</i>', 'has no task “<i>x</i>”', 'Task 5'],
      [`task=${task}&puzzle=none`, 'has no puzzle “none”', 'See all puzzles'],
      [`task=${task}#task-05-test-9`, 'no longer stored', 'Play from the start'],
    ] as const) {
      await page.goto(`${site.url}play/?${query}`);
      expect(await noticeOf(page)).toContain(message);
      expect(await page.locator('#app').getByRole('link', { name: onwards }).count()).toBe(1);
    }
    expect(await accessibilityProblems(page)).toEqual([]);
    await page.getByRole('link', { name: 'Play from the start' }).click();
    await readTraceHash(page);
    await page.goto(`${site.url}play/?task=${task}#cut-off`);
    await page.locator('.cluster-notice', { hasText: 'Check that you copied the whole address' }).waitFor();
    expect(problems).toEqual([]);
  });
});
