import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import axe from 'axe-core';
import { chromium, type Browser, type BrowserContextOptions, type Page } from 'playwright-core';
import { onTestFinished } from 'vitest';
import { onFileFinished } from './cleanup.ts';

const names = ['chromium', 'chromium-browser', 'google-chrome'];

/** `CHROMIUM` may name another than that on the PATH. */
const executable =
  process.env['CHROMIUM'] ??
  (process.env['PATH'] ?? '')
    .split(delimiter)
    .flatMap((folder) => names.map((name) => join(folder, name)))
    .find(existsSync);

/**
 * Whether pages can be opened here, for `test.runIf`. Where a continuous integration server runs these tests, they must
 * not be skipped without anybody noticing.
 */
export function hasBrowser(): boolean {
  if (executable !== undefined) return true;
  const reason = 'There is no Chromium on the PATH (apt-get install chromium), and CHROMIUM names none.';
  if (process.env['CI']) throw new Error(reason);
  process.stderr.write(`\nSkipped: tests of pages in a browser. ${reason}\n`);
  return false;
}

const DISABLED_FEATURES = [
  // Even headless, Chromium renders its own toolbar for every window, which nearly doubles the cost of a page.
  'WebUIOmniboxPopup,WebUIOmniboxAimPopup,InitialWebUI,WebUIReloadButton,PreloadTopChromeWebUI',
  'SpareRendererForSitePerProcess',
  // This list overrides Playwright's own, so it repeats the entries that prevent lost input and background requests.
  'PaintHolding,MediaRouter,OptimizationHints,NetworkTimeServiceQuerying,AimEnabled,PreconnectToSearch',
];
const FLAGS = ['--disable-gpu', '--disable-software-rasterizer', `--disable-features=${DISABLED_FEATURES.join()}`];

let started: Promise<Browser> | undefined;

function launchBrowser(): Promise<Browser> {
  const browser = chromium.launch({ args: FLAGS, ...(executable !== undefined && { executablePath: executable }) });
  onFileFinished(async () => {
    started = undefined;
    await (await browser).close();
  });
  return browser;
}

export interface OpenedPage {
  readonly page: Page;
  /** What the browser complains of, and whatever the page asks for besides itself. A page that is whole has none. */
  readonly complaints: readonly string[];
}

/** Opens a page from disk and closes it when the test ends. One browser serves a test file. */
export async function openPage(file: string, options: BrowserContextOptions = {}): Promise<OpenedPage> {
  started ??= launchBrowser();
  const page = await (await started).newPage(options);
  onTestFinished(() => page.close());
  const url = pathToFileURL(file).href;
  const complaints: string[] = [];
  page.on('console', (message) => ['error', 'warning'].includes(message.type()) && complaints.push(message.text()));
  page.on('pageerror', (error) => complaints.push(String(error)));
  // What has a blob's address was in the page already.
  page.on(
    'request',
    (request) =>
      request.url().split('#')[0] !== url &&
      !request.url().startsWith('blob:') &&
      complaints.push(`asks for ${request.url()}`),
  );
  await page.goto(url);
  return { page, complaints };
}

/** What axe finds wrong for people who can't see, hear or point: the rule, and where. */
export async function accessibilityProblems(page: Page): Promise<readonly string[]> {
  // As a script of the page, its content policy would forbid it.
  await page.evaluate(axe.source);
  const { violations } = await page.evaluate<axe.AxeResults>('axe.run()');
  return violations.flatMap(({ id, nodes }) =>
    nodes.map(({ target, failureSummary }) => `${id}: ${target.join(' ')}: ${failureSummary ?? ''}`),
  );
}
