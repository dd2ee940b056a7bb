import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { accessibilityProblems, hasBrowser } from '../../../../testing/browser.ts';
import { buildTestSite, FIRST_TASKS, newProfile, openSitePage, serveTestSite } from '../../../../testing/site.ts';
import { referenceIn } from '../../../../grading/workbook/solutions.ts';
import { OPTIONAL_BUILT_INS } from '../../features/match-node.ts';
import type { SiteServer } from './serve-site.ts';
import { removeBuiltIns } from '../../../../testing/site/remove-built-ins.ts';
import { grade, waitForResult, write } from '../../../../testing/site/workbench.ts';

const TASK = 'task-03-commitment';
const reference = readFileSync(referenceIn(join(import.meta.dirname, '../../../../..'), TASK) ?? '', 'utf8');

describe.runIf(hasBrowser())('a browser that lacks built-ins', () => {
  let site: SiteServer;
  beforeAll(async () => {
    site = await serveTestSite(await buildTestSite({ tasks: FIRST_TASKS }));
  }, 120_000);

  async function openTaskWithout(paths: readonly string[]) {
    const profile = await newProfile({ viewport: { width: 1280, height: 720 } });
    await removeBuiltIns(profile, paths);
    return openSitePage(site, `tasks/${TASK}/`, profile);
  }

  test('says so if the code uses one, keeps the points, and still reports real bugs', async () => {
    const { page, problems } = await openTaskWithout(OPTIONAL_BUILT_INS);
    await grade(page, reference);
    const badge = page.locator('#tab-result .badge');
    const points = await badge.textContent();
    expect(points).toMatch(/^(\d+)\/\1$/);

    const caught = 'try { Iterator.concat(voters); } catch { return 0; }';
    await write(page, reference.replace('indices.sort(', `${caught} indices.sort(`));
    await page.keyboard.press('Control+Enter');
    await waitForResult(page, 'stopped');
    expect(await page.locator('.missing-feature').innerText()).toMatch(
      /^This browser lacks Iterator.concat, which line 14 of commitment.ts uses. That is no mistake/,
    );
    expect(await page.locator('.counterexample, .first-failure').count()).toBe(0);
    expect(await badge.textContent()).toBe(points);
    expect(await accessibilityProblems(page, { include: [['.missing-feature']] })).toEqual([]);

    await page.getByRole('tab', { name: 'Cluster' }).click();
    await page.getByRole('button', { name: 'Run your code' }).click();
    await page.locator('.cluster-notice', { hasText: 'This browser lacks Iterator.concat' }).waitFor();

    await grade(page, reference.replace('indices.sort(', 'indices.toHex('));
    expect(await page.locator('.counterexample').innerText()).toContain('indices.toHex is not a function');
    expect(problems).toEqual([]);
  });

  test('says so if the grader needs one, and offers no grading', async () => {
    const { page } = await openTaskWithout(['Map.prototype.getOrInsert', 'Map.prototype.getOrInsertComputed']);
    expect(await page.getByRole('alert').innerText()).toMatch(
      /^This browser lacks Map.prototype.getOrInsert, which the grader/,
    );
    await page.getByText('The editor needs a newer browser').waitFor();
  });
});
