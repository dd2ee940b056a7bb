import { pathToFileURL } from 'node:url';
import axe from 'axe-core';
import { chromium, type Browser, type BrowserContextOptions, type Page } from 'playwright-core';
import { onTestFinished } from 'vitest';
import { onFileFinished } from './cleanup.ts';
import { findBrowser } from './find-browser.ts';

const { executable, isAvailable } = findBrowser('Chromium', ['chromium', 'chromium-browser', 'google-chrome']);

export const hasBrowser = isAvailable;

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
  /** Console errors and warnings, uncaught errors and external requests. Empty for a working, self-contained page. */
  readonly problems: readonly string[];
}

/** Returns the browser that serves the current test file. */
export function sharedBrowser(): Promise<Browser> {
  return (started ??= launchBrowser());
}

/** Opens a page from disk and closes it when the test ends. */
export async function openPage(file: string, options: BrowserContextOptions = {}): Promise<OpenedPage> {
  const page = await (await sharedBrowser()).newPage(options);
  onTestFinished(() => page.close());
  const url = pathToFileURL(file).href;
  const problems = collectProblems(page, (request) => request.split('#')[0] === url);
  await page.goto(url);
  return { page, problems };
}

/** Returns a list that grows with the page's problems. */
export function collectProblems(page: Page, isOwnUrl: (url: string) => boolean): readonly string[] {
  const problems: string[] = [];
  page.on('console', (message) => ['error', 'warning'].includes(message.type()) && problems.push(message.text()));
  page.on('pageerror', (error) => problems.push(String(error)));
  // Blob URLs refer to data within the page.
  page.on(
    'request',
    (request) =>
      !isOwnUrl(request.url()) && !request.url().startsWith('blob:') && problems.push(`asks for ${request.url()}`),
  );
  return problems;
}

/** Runs axe and returns each violation with its rule and element. */
export async function accessibilityProblems(
  page: Page,
  context: axe.ContextObject = { exclude: [] },
): Promise<readonly string[]> {
  // The page's content security policy would block a script tag.
  await page.evaluate(axe.source);
  const { violations } = await page.evaluate<axe.AxeResults>(`axe.run(${JSON.stringify(context)})`);
  return violations.flatMap(({ id, nodes }) =>
    nodes.map(({ target, failureSummary }) => `${id}: ${target.join(' ')}: ${failureSummary ?? ''}`),
  );
}
