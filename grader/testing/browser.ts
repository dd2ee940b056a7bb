import { pathToFileURL } from 'node:url';
import axe from 'axe-core';
import { chromium, type Browser, type BrowserContext, type BrowserContextOptions, type Page } from 'playwright-core';
import { onTestFinished } from 'vitest';
import { onFileFinished } from './cleanup.ts';
import { findChromium } from './find-browser.ts';

const { executable, isAvailable } = findChromium();

export const hasBrowser = isAvailable;

const DISABLED_FEATURES = [
  // Even headless, Chromium renders its own toolbar for every window, which nearly doubles the cost of a page.
  'WebUIOmniboxPopup,WebUIOmniboxAimPopup,InitialWebUI,WebUIReloadButton,PreloadTopChromeWebUI',
  'SpareRendererForSitePerProcess',
  // This list overrides Playwright's own, so it repeats the entries that prevent lost input and background requests.
  'PaintHolding,MediaRouter,OptimizationHints,NetworkTimeServiceQuerying,AimEnabled,PreconnectToSearch',
];
/** Optimising esbuild's WebAssembly takes two seconds of CPU time in each page, which a test never gains back. */
const JS_FLAGS = '--js-flags=--liftoff --no-wasm-tier-up --no-wasm-dynamic-tiering';
const FLAGS = [
  '--disable-gpu',
  '--disable-software-rasterizer',
  JS_FLAGS,
  `--disable-features=${DISABLED_FEATURES.join()}`,
];
const LAUNCH_OPTIONS = { args: FLAGS, ...(executable !== undefined && { executablePath: executable }) };

let started: Promise<Browser> | undefined;

function launchBrowser(): Promise<Browser> {
  const browser = chromium.launch(LAUNCH_OPTIONS);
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

/** Starts another browser, which keeps its profile in `folder` and is closed when the test ends. */
export async function openProfileOnDisk(folder: string): Promise<BrowserContext> {
  const profile = await chromium.launchPersistentContext(folder, LAUNCH_OPTIONS);
  onTestFinished(() => profile.close());
  await profile.addInitScript('delete Navigator.prototype.serviceWorker');
  return profile;
}

/** Sends SIGKILL to every process of a browser from `openProfileOnDisk`. */
export async function killBrowser(profile: BrowserContext): Promise<void> {
  const session = await (profile.browser() as Browser).newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  const main = processInfo.find(({ type }) => type === 'browser');
  if (!main) throw new Error('The browser did not report its process.');
  const closed = profile.waitForEvent('close');
  // Playwright starts a browser as the leader of its own process group.
  process.kill(-main.id, 'SIGKILL');
  await closed;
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
