import { cpSync, existsSync, mkdtempSync } from 'node:fs';
import { rename } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { BrowserContext, BrowserContextOptions } from 'playwright-core';
import { inject, onTestFinished } from 'vitest';
import type { Task } from '../grading/results/model.ts';
import { serveSite, type SiteServer } from '../apps/web/build/site/serve-site.ts';
import { writeSite } from '../apps/web/build/site/write-site.ts';
import { discover } from '../grading/workbook/discover.ts';
import { collectProblems, sharedBrowser, type OpenedPage } from './browser.ts';
import { onFileFinished } from './cleanup.ts';
import { copyTask, SHORT_TESTS } from './copy-task.ts';
import { isFullRun } from './sample.ts';
import { scratchFolder } from './scratch.ts';
import { emptyWorkbook } from './workbook.ts';
import { digestOf } from '../harness/trace/trace.ts';

const repository = fileURLToPath(new URL('../..', import.meta.url));

export interface TestSiteOptions {
  /** Full ids. Task 1 then has only its `SHORT_TESTS`, worth 17 points. By default, the site has all tasks in full. */
  readonly tasks?: readonly string[];
  readonly hasSolutions?: boolean;
}

/** Enough for most tests, which then share one build. */
export const FIRST_TASKS: readonly string[] = ['task-01-log-replication', 'task-02-log-matching', 'task-03-commitment'];

/** Returns a folder with a site, which is removed when the test file finishes. Equal options get copies of one build. */
export async function buildTestSite({ tasks: ids, hasSolutions = true }: TestSiteOptions = {}): Promise<string> {
  const built = join(inject('runFolder'), `site-${digestOf(JSON.stringify([hasSolutions, ids]))}`);
  if (!existsSync(built)) {
    const draft = mkdtempSync(`${built}.`);
    const tasks = ids ? await selectWithShortFirstTask(ids) : (await discover(repository)).tasks;
    await writeSite({ root: repository, workbook: repository, tasks, hasSolutions, allowsReveal: hasSolutions }, draft);
    // If two workers have built the same site, the first one's stays.
    await rename(draft, built).catch((error: unknown) => {
      if (!existsSync(built)) throw error;
    });
  }
  const folder = scratchFolder('site-');
  cpSync(built, folder, { recursive: true });
  return folder;
}

/** Returns the shipped tasks with these ids, with only the short tests of task 1. */
async function selectWithShortFirstTask(ids: readonly string[]): Promise<readonly Task[]> {
  const book = emptyWorkbook();
  copyTask(book, 'task-01-log-replication', SHORT_TESTS);
  const [shipped, short] = await Promise.all([discover(repository), discover(book.root)]);
  return shipped.tasks
    .filter(({ id }) => ids.includes(id))
    .map((task) => short.tasks.find(({ id }) => id === task.id) ?? task);
}

/** Serves a site on loopback, under a sub-path, until the test file finishes. */
export async function serveTestSite(folder: string, base = '/course/book/'): Promise<SiteServer> {
  const server = await serveSite(folder, 0, base);
  onFileFinished(server.close);
  return server;
}

/**
 * Creates a browser profile with empty storage, which is closed when the test ends. It has no service workers unless
 * `serviceWorkers` is `allow`, because caching the whole site takes time.
 */
export async function newProfile({ serviceWorkers, ...options }: BrowserContextOptions = {}): Promise<BrowserContext> {
  const profile = await (await sharedBrowser()).newContext(options);
  onTestFinished(() => profile.close());
  // Playwright's own way to block them prints a warning.
  if (serviceWorkers !== 'allow') await profile.addInitScript('delete Navigator.prototype.serviceWorker');
  // With one core, the page starts no speculative worker. `setup.ts` gives the reason.
  if (!isFullRun) await profile.addInitScript("Object.defineProperty(navigator, 'hardwareConcurrency', { value: 1 })");
  return profile;
}

/**
 * Opens a page such as `tasks/task-01-log-replication/`, in a new profile. For a second tab, pass `page.context()`
 * instead of options.
 */
export async function openSitePage(
  { url }: Pick<SiteServer, 'url'>,
  path = '',
  profile: BrowserContext | BrowserContextOptions = {},
): Promise<OpenedPage> {
  const page = await ('newPage' in profile ? profile : await newProfile(profile)).newPage();
  const problems = collectProblems(page, (request) => request.startsWith(url));
  await page.goto(url + path);
  return { page, problems };
}
