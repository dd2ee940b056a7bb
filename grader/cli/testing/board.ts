import type { Locator, Page } from 'playwright-core';

/**
 * Returns the hash of the events so far on the `grade play` page. Waits for the page's simulator, which may respond
 * long after the page has loaded.
 */
export function readTraceHash(page: Page): Promise<string | null> {
  return page.locator('.board[data-hash]').getAttribute('data-hash');
}

/** Performs an action and waits for the trace hash to change. */
export async function makeMove(page: Page, act: () => Promise<void>): Promise<void> {
  const hash = await readTraceHash(page);
  await act();
  await page.waitForSelector(`.board:not([data-hash="${hash}"])`);
}

/** Finds a choice's button by server name and label, such as `S2 RequestVote`. */
export function buttonFor(page: Page, choice: string): Locator {
  const [node = '', ...words] = choice.split(' ');
  return page
    .locator('.choices section', { has: page.locator('h3', { hasText: node }) })
    .locator('button', { hasText: words.join(' ') })
    .first();
}
