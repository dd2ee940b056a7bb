import type { Locator, Page } from 'playwright-core';

/** The trace hash of what a page of `grade play` shows. It has none until its engine has answered, which may be long after it has loaded. */
export function hashOf(at: Page): Promise<string | null> {
  return at.locator('.board[data-hash]').getAttribute('data-hash');
}

/** Does something, and waits until the page shows where that has led. */
export async function move(at: Page, act: () => Promise<void>): Promise<void> {
  const hash = await hashOf(at);
  await act();
  await at.waitForSelector(`.board:not([data-hash="${hash}"])`);
}

/** By the words on it, after its server's name: `S2 RequestVote`. */
export function buttonFor(at: Page, choice: string): Locator {
  const [node = '', ...words] = choice.split(' ');
  return at
    .locator('.choices section', { has: at.locator('h3', { hasText: node }) })
    .locator('button', { hasText: words.join(' ') })
    .first();
}
