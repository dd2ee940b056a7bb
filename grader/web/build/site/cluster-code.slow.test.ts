import type { Page } from 'playwright-core';
import { beforeAll, describe, expect, test } from 'vitest';
import { WRITE_OPENING } from '../../../harness/transcript/opening.ts';
import { accessibilityProblems, hasBrowser } from '../../../testing/browser.ts';
import { buildTestSite, openSitePage, serveTestSite } from '../../../testing/site.ts';
import type { SiteServer } from './serve-site.ts';
import { grade, write } from './testing/workbench.ts';

const TASK = 'task-08-no-op';
const viewport = { width: 1280, height: 720 };
/** Appends after a wait, when it may no longer lead. */
const LATE_NO_OP = `import type { RaftContext, RaftState } from '#harness';
export async function onElected(state: RaftState, ctx: RaftContext): Promise<void> {
  const term = state.currentTerm;
  await ctx.persist();
  if (ctx.log.termAt(state, ctx.log.lastIndex(state)) === term) return;
  ctx.log.append(state, { term, command: { op: 'noop' } });
  void ctx.persist();
}
export function canServeRead(state: RaftState, ctx: RaftContext): boolean {
  return state.role === 'leader' && ctx.log.termAt(state, state.commitIndex) === state.currentTerm;
}`;

const click = (page: Page, name: string): Promise<void> => page.getByRole('button', { name }).first().click();

/** Waits for a path with this title, and returns its values. */
async function notesOf(page: Page, title: string | RegExp): Promise<string> {
  await page.locator('.cm-path-title', { hasText: title }).waitFor();
  return (await page.locator('.cm-path-note').allInnerTexts()).join('\n');
}

async function expectWholeCaption(page: Page): Promise<void> {
  const hiddenPx = await page.evaluate(`(() => {
    const [caption, controls] = ['.cluster-caption', '.cluster-controls'].map((name) => document.querySelector(name));
    const covered = caption.getBoundingClientRect().bottom - controls.getBoundingClientRect().top;
    return Math.max(covered, caption.scrollHeight - caption.clientHeight);
  })()`);
  expect(hiddenPx).toBeLessThanOrEqual(0);
}

describe.runIf(hasBrowser())('the code beside the Cluster tab', () => {
  let site: SiteServer;
  beforeAll(async () => {
    site = await serveTestSite(await buildTestSite({ tasks: [TASK] }));
  }, 120_000);

  test('shows a failing run’s lines at the events in which they ran', async () => {
    const { page, problems } = await openSitePage(site, `tasks/${TASK}/`, { viewport });
    await grade(page, LATE_NO_OP);
    await page.locator('.result li', { hasText: WRITE_OPENING.text }).getByText('Show its code').first().click();
    expect(await notesOf(page, /when a write ended at \d+ ms/)).toContain('log [1] → [1 2]');

    await click(page, 'Watch this run');
    expect(await notesOf(page, 'What onElected did on S1 in event #3')).toMatch(/^← term = 2\n.*waits here$/);
    await click(page, 'Step forward');
    await click(page, 'Step forward');
    expect(await notesOf(page, 'None of your code ran on S1 in event #5')).toBe('');
    await click(page, 'Next event in which your code ran');
    expect(await notesOf(page, 'when a write ended')).toMatch(/while it waits[^]*log \[1\] → \[1 2\]/);
    await expectWholeCaption(page);

    await click(page, 'Timeline');
    await expectWholeCaption(page);
    const marked = page.locator('.timeline-rows li:has(.code-symbol)');
    expect(await marked.allTextContents()).toEqual([expect.stringMatching(/^#3 /), expect.stringContaining('written')]);
    expect(await accessibilityProblems(page)).toEqual([]);
    expect(problems).toEqual([]);
  });

  test('opens a live run’s code where it last ran, even if it only continued there', async () => {
    const { page, problems } = await openSitePage(site, `tasks/${TASK}/`, { viewport });
    await write(page, LATE_NO_OP);
    await page.getByRole('tab', { name: 'Cluster' }).click();
    await click(page, 'Run your code');
    await page.locator('td .log-entry.is-committed').first().waitFor();
    await click(page, 'Show code');
    expect(await notesOf(page, 'What onElected did on S1 when a write ended')).toMatch(/=== 1 is (true|false)/);
    await page.keyboard.press('[');
    expect(await notesOf(page, /What onElected did on S1 in event #\d+/)).toMatch(/waits here$/);

    await click(page, 'Timeline');
    await expectWholeCaption(page);
    const overlaps = await page.evaluate<
      readonly number[]
    >(`[...document.querySelectorAll('td .log-mark')].map((mark) =>
      mark.parentElement.firstChild.getBoundingClientRect().bottom - mark.getBoundingClientRect().top)`);
    expect(overlaps).not.toEqual([]);
    expect(Math.max(...overlaps)).toBeLessThanOrEqual(0);
    expect(problems).toEqual([]);
  });
});
