import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import glob from 'fast-glob';
import { chromium, type Page } from 'playwright-core';
import { serveSite } from '../../web/build/site/serve-site.ts';
import { gradeInBrowser } from '../../web/build/site/testing/grade-in-browser.ts';
import { grade, waitForResult, write } from '../../web/build/site/testing/workbench.ts';
import { runCleanups } from '../../testing/cleanup.ts';
import { findChromium } from '../../testing/find-browser.ts';
import { hasFirefox, openInFirefox } from '../../testing/firefox.ts';
import { hasWebKit, openInWebKit } from '../../testing/webkit.ts';
import { discover } from '../../workbook/discover.ts';
import { taskFolder } from '../../workbook/task-folders.ts';
import { sampleMistakes } from '../proof/faulty-programs.ts';
import { describeDistribution } from './distribution.ts';
import { bareVitest, gradeCommand, measureCommand, solvedWorkbook, type Command } from './measure-command.ts';

/* Measures the site's download sizes, and its grading times in three browsers. Run `npm run proof -- speed site`. */

const ROUNDS = 3;
/** A learner reads the result before grading again. Meanwhile the next workers start. */
const PAUSE_MS = 2000;
const FIRST_TASK = 'task-01-log-replication';
const TIMED_TASKS = [
  FIRST_TASK,
  'task-03-commitment',
  'task-07-apply-channel',
  'task-10-linearizable-kv',
  'task-14-multi-paxos',
  'task-17-pbft',
];
const EXPLAINED = '.first-failure, .result[data-state=done]';

async function bestOf(measure: (round: number) => Promise<number>): Promise<number> {
  const times: number[] = [];
  for (let round = 0; round < ROUNDS; round++) times.push(await measure(round));
  return Math.min(...times);
}

function commandMs(command: Command): Promise<number> {
  return bestOf(async () => (await measureCommand(command)).ms);
}

/** Times Ctrl-Enter until an element appears, on a page that has graded before. */
async function gradingMs(page: Page, source: string, selector: string): Promise<number> {
  await grade(page, source);
  return bestOf(async (round) => {
    await write(page, `${source}\n// ${round}\n`);
    await sleep(PAUSE_MS);
    await page.evaluate(`void (window.elapsed = new Promise((resolve) => {
      addEventListener('keydown', ({ key, timeStamp }) => {
        if (key !== 'Enter') return;
        new MutationObserver(() => {
          if (document.querySelector(${JSON.stringify(selector)})) resolve(performance.now() - timeStamp);
        }).observe(document.body, { subtree: true, childList: true, attributes: true });
      }, true);
    }))`);
    await page.keyboard.press('Control+Enter');
    const ms = await page.evaluate<number>('elapsed');
    await waitForResult(page, 'done');
    return ms;
  });
}

function printSize(name: string, files: Iterable<string>): void {
  const bytes = [...files].reduce((sum, file) => sum + gzipSync(readFileSync(file)).length, 0);
  console.log(`${name.padEnd(48)} ${(bytes / 1000).toFixed(0).padStart(6)} KB`);
}

function printTime(name: string, ms: number, baseline: string, baselineMs: number): void {
  const seconds = (value: number): string => `${(value / 1000).toFixed(2)} s`;
  const ratio = (ms / baselineMs).toFixed(2);
  console.log(`${name.padEnd(48)} ${seconds(ms).padStart(9)}   ratio ${ratio} to ${baseline} (${seconds(baselineMs)})`);
}

/** Grades a task on a new page in each installed browser. They take turns, so that a change of load affects all alike. */
async function compareBrowsers(id: string, source: string): Promise<void> {
  const openers = {
    Chromium: async (url: string) => (await browser.newPage()).goto(url, { waitUntil: 'commit' }),
    ...(hasFirefox() && { Firefox: openInFirefox }),
    ...(hasWebKit() && { WebKit: openInWebKit }),
  };
  const entries = [];
  for (const [name, open] of Object.entries(openers))
    entries.push({ name, inBrowser: await gradeInBrowser(process.cwd(), folder, open), ms: Infinity });
  for (let round = 0; round < ROUNDS; round++)
    for (const entry of entries) {
      const startedAt = performance.now();
      const { points, maxPoints } = await entry.inBrowser(id, { [id]: source });
      if (points !== maxPoints) throw new Error(`The reference of ${id} failed in ${entry.name}.`);
      entry.ms = Math.min(entry.ms, performance.now() - startedAt);
    }
  for (const { name, ms } of entries.slice(1))
    printTime(`${name}, new page, ${id}`, ms, 'Chromium', entries[0]?.ms ?? NaN);
}

const solved = await solvedWorkbook();
const folder = join(solved, 'site');
const { executable } = findChromium();
const browser = await chromium.launch({ ...(executable !== undefined && { executablePath: executable }) });
const server = await serveSite(folder, 0);
try {
  await measureCommand(gradeCommand(solved, 'site', folder));
  const { tasks } = await discover(solved);
  const referenceOf = (id: string): string =>
    readFileSync(tasks.find((task) => task.id === id)?.submission ?? '', 'utf8');

  /** Opens a task without the service worker, and returns what `use` does with the files that were requested. */
  const onTaskPage = async <T>(
    id: string,
    use: (page: Page, files: ReadonlySet<string>) => T | Promise<T>,
    javaScriptEnabled = true,
  ): Promise<T> => {
    const profile = await browser.newContext({ serviceWorkers: 'block', javaScriptEnabled });
    const files = new Set<string>();
    profile.on('response', (response) => {
      const path = response.url().replace(/\/$/, '/index.html');
      if (path.startsWith(server.url)) files.add(join(folder, path.slice(server.url.length)));
    });
    const page = await profile.newPage();
    await page.goto(`${server.url}${taskFolder(id)}/`);
    const result = await use(page, files);
    await profile.close();
    return result;
  };

  await onTaskPage(FIRST_TASK, (_, files) => printSize('gzip: the first lesson, without scripts', files), false);
  await onTaskPage(FIRST_TASK, async (page, files) => {
    await grade(page, referenceOf(FIRST_TASK).replace('[peer, 0]', '[peer, 1]'));
    printSize('gzip: up to the first diagnosis', files);
  });
  printSize('gzip: the whole site', await glob('**', { cwd: folder, absolute: true }));

  const vitestMs = await commandMs(bareVitest(solved));
  const ratios: number[] = [];
  for (const task of tasks.filter(({ id }) => TIMED_TASKS.includes(id)))
    for (const { code, mistakes } of await sampleMistakes({ root: solved, task }, 1)) {
      const ms = await onTaskPage(task.id, (page) => gradingMs(page, code, EXPLAINED));
      printTime(`explained failure, ${mistakes.join()}`, ms, 'vitest run', vitestMs);
      ratios.push(ms / vitestMs);
    }
  console.log(`explained failure / vitest run: ${describeDistribution(ratios)}`);
  for (const id of TIMED_TASKS) {
    const ms = await onTaskPage(id, (page) => gradingMs(page, referenceOf(id), '.result[data-state=done] .solved'));
    printTime(`passing, ${id}`, ms, 'the command line', await commandMs(gradeCommand(solved, id, '--no-cache')));
  }
  await compareBrowsers(FIRST_TASK, referenceOf(FIRST_TASK));
} finally {
  await runCleanups();
  await Promise.all([browser.close(), server.close()]);
  rmSync(solved, { recursive: true, force: true });
}
