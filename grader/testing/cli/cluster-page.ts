import type { Locator, Page } from 'playwright-core';

/** Returns the hash of a played run. Waits for the page's simulator, which may respond long after the page has loaded. */
export function readTraceHash(page: Page): Promise<string | null> {
  return page.locator('.play-view').getAttribute('data-hash');
}

/** Performs an action and waits for the trace hash to change. */
export async function makeMove(page: Page, act: () => Promise<void>): Promise<void> {
  const hash = await readTraceHash(page);
  await act();
  await page.waitForSelector(`.play-view:not([data-hash="${hash}"])`);
}

/** Selects a node, and returns its first button that contains the words. A choice looks like `S2 RequestVote`. */
export async function buttonFor(page: Page, choice: string): Promise<Locator> {
  const [node = '', ...words] = choice.split(' ');
  // Messages may cover the middle of a node.
  await page.locator(`[data-node="${node}"]`).dispatchEvent('click');
  await page.locator('.inspector[aria-busy="false"]').waitFor();
  const button = page.locator('.inspector-actions button', { hasText: words.join(' ') }).first();
  if (!(await button.isVisible())) await page.getByText('More faults').click();
  return button;
}

export async function choose(page: Page, ...choices: readonly string[]): Promise<void> {
  for (const choice of choices) await makeMove(page, async () => (await buttonFor(page, choice)).click());
}

export function sentenceOn(page: Page, text: string | RegExp): Locator {
  return page.locator('.cluster-sentence', { hasText: text });
}
