import type { Page } from 'playwright-core';

/** Replaces the editor's text. */
export async function write(page: Page, source: string): Promise<void> {
  await page.locator('.cm-content').focus();
  await page.keyboard.press('Control+a');
  await page.keyboard.insertText(source);
}

export function waitForResult(page: Page, state: 'idle' | 'running' | 'stopped' | 'done'): Promise<void> {
  return page.locator(`.result[data-state=${state}]`).waitFor({ state: 'attached', timeout: 120_000 });
}

/** Replaces the editor's text, grades it and waits for the result. */
export async function grade(page: Page, source: string): Promise<void> {
  await write(page, source);
  await page.keyboard.press('Control+Enter');
  await waitForResult(page, 'done');
}

/** The editor's visible lines, without the notes that a result puts beside and between them. */
export async function editorText(page: Page): Promise<string> {
  await page.locator('.cm-content').waitFor();
  return page.evaluate<string>(`[...document.querySelectorAll('.cm-line')].map((line) => {
    const code = line.cloneNode(true);
    for (const note of code.querySelectorAll('.cm-path-note')) note.remove();
    return code.textContent;
  }).join('\\n')`);
}
