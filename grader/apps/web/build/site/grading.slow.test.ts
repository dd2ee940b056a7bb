import { expect, test } from 'vitest';
import { hasBrowser } from '../../../../testing/browser.ts';
import { buildTestSite, FIRST_TASKS, openSitePage, serveTestSite } from '../../../../testing/site.ts';
import { editorText, grade } from '../../../../testing/site/workbench.ts';

const TASK = 'task-03-commitment';
const DRAFT =
  'export const quorumMatch = () => { throw new Error("first draft"); };\nexport const nextCommitIndex = () => 0;';

test.runIf(hasBrowser())('the site grades a draft, and still has it after a reload', async () => {
  const site = await serveTestSite(await buildTestSite({ tasks: FIRST_TASKS }));
  const { page, problems } = await openSitePage(site, `tasks/${TASK}/`);
  await grade(page, DRAFT);
  expect(await page.locator('.counterexample').innerText()).toMatch(
    /threw Error: first draft[^]* 1 \| export const quorumMatch.*throws/,
  );
  await page.reload();
  expect(await editorText(page)).toBe(DRAFT);
  expect(problems).toEqual([]);
});
