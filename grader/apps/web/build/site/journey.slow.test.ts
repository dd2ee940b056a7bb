import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { gradeIn } from '../../../../testing/cli/grade-in.ts';
import { hasBrowser } from '../../../../testing/browser.ts';
import { copyTask, SHORT_TESTS } from '../../../../testing/copy-task.ts';
import { sandbox } from '../../../../testing/grade-code.ts';
import { buildTestSite, FIRST_TASKS, openSitePage } from '../../../../testing/site.ts';
import { emptyWorkbook } from '../../../../testing/workbook.ts';
import { serveSite } from './serve-site.ts';
import { grade } from '../../../../testing/site/workbench.ts';

const TASK = 'task-01-log-replication';
const reference = readFileSync(new URL(`../../../../../solutions/${TASK}/log-replication.ts`, import.meta.url), 'utf8');

test.runIf(hasBrowser() && sandbox)('a learner solves task 1 offline, and a course grades the download', async () => {
  const server = await serveSite(await buildTestSite({ tasks: FIRST_TASKS }), 0, '/course/');
  const { page, problems } = await openSitePage(server, '', { serviceWorkers: 'allow' });
  const score = page.locator('.score h2').last();
  await page.getByRole('link', { name: /Start/ }).first().click();
  await grade(page, reference.replace('  void ctx.persist();\n}', '}'));
  expect(await score.innerText()).toMatch(/^(?:\d|1[0-6]) of 17 points/);
  await page.getByRole('button', { name: 'Hint' }).click();
  await page.getByRole('heading', { name: 'Hint 1 of' }).waitFor();
  await page.getByText('Available offline').waitFor();

  await server.close();
  await page.reload();
  await page.getByRole('tab', { name: 'Result' }).click();
  await page.getByRole('button', { name: 'Watch this run' }).first().click();
  await page.locator('.cluster-ending').first().waitFor();
  await page.getByRole('button', { name: 'Take over from here' }).click();
  await page.locator('.play-view').waitFor();
  await grade(page, reference);
  expect(await score.innerText()).toBe('17 of 17 points');
  await page.getByRole('button', { name: 'Watch it run' }).click();
  await page.getByLabel('Speed').selectOption('4');
  await page.getByRole('button', { name: /^Your onClientCommand$/ }).dispatchEvent('click');
  const line = reference.split('\n').findIndex((one) => one.includes('function onClientCommand')) + 1;
  expect(await page.locator('.cm-lineNumbers .cm-activeLineGutter').innerText()).toBe(String(line));
  await page.locator('tbody tr:last-child .log-entry.is-committed').first().waitFor();
  await page.getByRole('link', { name: 'Your work' }).first().click();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download your work' }).last().click(),
  ]);
  expect(problems).toEqual([]);

  const course = emptyWorkbook();
  copyTask(course, TASK, SHORT_TESTS);
  mkdirSync(join(course.root, 'submissions'));
  await download.saveAs(join(course.root, 'submissions', 'ada.zip'));
  const flags = ['--out', 'results', '--tasks', '1', '--seeds', '1'];
  const { code } = await gradeIn(course).grade('class', 'submissions', ...flags);
  expect(code).toBe(0);
  expect(readFileSync(join(course.root, 'results/scores.csv'), 'utf8')).toMatch(/^"ada",17,17,.*,"marked",/m);
});
