import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { renderReport } from '../../learning/report/html/page.ts';
import type { TaskResult } from '../../grading/results/model.ts';
import { readWorkbook } from '../../learning/study/workbook.ts';
import { hasBrowser, openPage } from '../../testing/browser.ts';
import { scratchFolder } from '../../testing/scratch.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { shortId } from '../../grading/workbook/task-names.ts';
import { allDrafts } from './drafts.ts';
import { parseStoredResult } from './stored-result.ts';

const root = join(import.meta.dirname, '../../..');
const SCREEN = { width: 1280, height: 720 };
/** US Letter, which is shorter than A4, at A4's width and without margins of 1 cm. */
const PAPER = { width: 718, height: 980 };

const results = allDrafts.map(({ name, resultFile }) => ({
  name,
  result: parseStoredResult(readFileSync(resultFile, 'utf8')),
}));
const workbook = { ...(await readWorkbook(root, await discover(root))), progress: {}, lastResults: [], changed: [] };

async function openReport(tasks: readonly TaskResult[], viewport: typeof SCREEN) {
  const file = join(scratchFolder(), 'report.html');
  writeFileSync(file, await renderReport('html', { tasks }, workbook, root));
  return (await openPage(file, { viewport })).page;
}

/** Splits the results into reports that have each task at most once. */
const reports = results.reduce<(typeof results)[]>((groups, one) => {
  const group = groups.find((others) => others.every(({ result }) => result.task !== one.result.task));
  return group ? groups.map((other) => (other === group ? [...other, one] : other)) : [...groups, [one]];
}, []);

test.runIf(hasBrowser())('every opened failure of the gallery fits two screens', async () => {
  const heights: Record<string, number> = {};
  for (const report of reports) {
    const page = await openReport(
      report.map(({ result }) => result),
      SCREEN,
    );
    for (const { name, result } of report) {
      const row = page.locator(`#${shortId(result.task)}`);
      await row.locator('> summary').click();
      heights[name] = (await row.boundingBox())?.height ?? Infinity;
    }
  }
  expect(Object.keys(heights)).toHaveLength(allDrafts.length);
  expect(Object.entries(heights).filter(([, height]) => height > 2 * SCREEN.height)).toEqual([]);
});

test.runIf(hasBrowser())(
  'on paper, the summary and all tasks fit the first page, and the failures follow',
  async () => {
    const tasks = (reports[1] ?? []).map(({ result }) => result);
    const page = await openReport(tasks, PAPER);
    await page.emulateMedia({ media: 'print' });
    expect(await page.locator('.printed-tasks .task-row:visible').count()).toBe(workbook.tasks.length);
    const { y, height } = (await page.locator('.printed-tasks').boundingBox()) ?? { y: Infinity, height: 0 };
    expect(y + height).toBeLessThan(PAPER.height);
    expect(await page.locator('#tasks .task-row:visible').count()).toBe(tasks.length);
    expect(await page.locator('.whole-path:visible, .copy:visible').count()).toBe(0);
  },
);
