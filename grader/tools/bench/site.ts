// Times a first visit to the site, in a new browser with an empty profile.
import { join } from 'node:path';
import { chromium, type Browser, type Page } from 'playwright-core';
import { serveSite } from '../../apps/web/build/site/serve-site.ts';
import { findChromium } from '../../testing/find-browser.ts';
import { waitForResult, write } from '../../testing/site/workbench.ts';
import { correctDraft } from './drafts.ts';
import { taskOf, type Bench } from './inputs.ts';
import { MemoryWatch } from './memory.ts';
import type { Cost } from './run-command.ts';
import { OUTSIDE } from './workbook-copy.ts';

export const SITE = `${OUTSIDE}/site`;
const TASK = 'task-03';

/** Does something in a blank page, and returns the milliseconds of the part that counts. */
export type Visit = (page: Page, bench: Bench) => Promise<number>;

export const loadHomePage: Visit = (page) =>
  timed(async () => {
    await page.goto('./');
    await page.getByRole('button', { name: 'Crash the leader' }).waitFor();
  });

export const openEditor: Visit = (page, bench) =>
  timed(async () => {
    await page.goto(`tasks/${taskOf(bench, TASK).id}/`);
    await page.locator('.cm-content[contenteditable=true]').waitFor();
  });

export const gradeInEditor: Visit = async (page, bench) => {
  await openEditor(page, bench);
  await write(page, correctDraft(bench, taskOf(bench, TASK)));
  const ms = await timed(async () => {
    await page.keyboard.press('Control+Enter');
    await waitForResult(page, 'done');
  });
  const result = await page.locator('.result').innerText();
  if (!result.includes('Solved')) throw new Error(`The site did not accept a correct design:\n${result}`);
  return ms;
};

/** Serves the copy's built site on this machine. The tests' browser is no use here, because it is tuned for them. */
export async function runVisit(bench: Bench, visit: Visit): Promise<Cost> {
  const { executable } = findChromium();
  if (executable === undefined) throw new Error('Chromium was not found. Install it, or name it in CHROMIUM.');
  await using stack = new AsyncDisposableStack();
  const server = await serveSite(join(bench.root, SITE), 0);
  stack.defer(server.close);
  const browser = stack.use(await chromium.launch({ executablePath: executable }));
  const page = await browser.newPage({ baseURL: server.url });
  const memory = stack.use(new MemoryWatch(await processIdOf(browser)));
  const ms = await visit(page, bench);
  return { ms, mb: memory.peakMb };
}

async function processIdOf(browser: Browser): Promise<number | undefined> {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  return processInfo.find(({ type }) => type === 'browser')?.id;
}

async function timed(work: () => Promise<void>): Promise<number> {
  const beganAt = performance.now();
  await work();
  return performance.now() - beganAt;
}
