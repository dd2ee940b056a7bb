import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { beforeAll, describe, expect, test } from 'vitest';
import { WRITE_OPENING } from '../../../../explain/transcript/opening.ts';
import { accessibilityProblems, hasBrowser } from '../../../../testing/browser.ts';
import { buildTestSite, openSitePage, serveTestSite } from '../../../../testing/site.ts';
import type { SiteServer } from './serve-site.ts';
import { grade, write } from '../../../../testing/site/workbench.ts';

const TASK = 'task-08-no-op';
const SNAPSHOTS = 'task-09-snapshots';
const COMMITMENT = 'task-06-live-commitment';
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
    site = await serveTestSite(await buildTestSite());
  }, 120_000);

  test("shows a failing run's lines at the events in which they ran", async () => {
    const { page, problems } = await openSitePage(site, `tasks/${TASK}/`, { viewport });
    await grade(page, LATE_NO_OP);
    await page.locator('.result li', { hasText: WRITE_OPENING.text }).getByText('Show its code').first().click();
    expect(await notesOf(page, /when a write ended at \d+ ms/)).toContain('log [1] → [1 2]');

    await click(page, 'Watch this run');
    expect(await notesOf(page, 'What onElected did on S1 in event #3')).toMatch(/^← term = 2\n[^]*waits here$/);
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

  test('agrees with the summary and the hints on a proven call, and marks none of its lines', async () => {
    const { page, problems } = await openSitePage(site, `tasks/${SNAPSHOTS}/`, { viewport });
    const reference = readFileSync(
      new URL(`../../../../../solutions/${SNAPSHOTS}/snapshots.ts`, import.meta.url),
      'utf8',
    );
    const movedOffset = 'else state.lastDiscardedIndex = lastIncludedIndex;';
    await grade(page, reference.replace('!== lastIncludedTerm) state.log = [];', `$&\n    ${movedOffset}`));
    const faultyLine = page.locator('.cm-excerpt-line, .cm-path-line').filter({ hasText: movedOffset });
    const expectUnmarkedInView = async (): Promise<void> => {
      const pane = (await page.locator('.cm-scroller').boundingBox()) ?? expect.fail();
      const isInView = async (): Promise<boolean> => {
        const box = await faultyLine.boundingBox();
        return box !== null && box.y >= pane.y && box.y + box.height <= pane.y + pane.height;
      };
      await expect.poll(isInView).toBe(true);
      expect(await page.locator('.result .is-marked, .cm-suspect-line').count()).toBe(0);
    };

    const title = await page.locator('.excerpt > .suspect').first().innerText();
    const [, event] = /event #(\d+), in onInstallSnapshot/.exec(title) ?? expect.fail(title);
    expect(await page.locator('.excerpt').innerText()).toContain(movedOffset);
    expect(await page.locator('.cm-path-title [role=status]').innerText()).toBe(title);
    await expectUnmarkedInView();

    await click(page, 'Hint');
    expect(await page.locator('.hints > div').innerText()).toContain(`event #${event},`);
    await click(page, 'Next hint: the fix');
    expect(await page.locator('.hints > div').last().innerText()).toContain('lastIncludedIndex + 1');
    await page.getByRole('link', { name: 'Open the walkthrough' }).waitFor();
    expect(await accessibilityProblems(page, { exclude: ['.lesson'] })).toEqual([]);

    await click(page, 'Watch this run');
    await page.locator('.cluster-caption summary', { hasText: new RegExp(`^Event ${event}$`) }).waitFor();
    await page.getByRole('button', { name: 'Go to the cause', pressed: true }).waitFor();
    await notesOf(page, new RegExp(`What onInstallSnapshot .* in event #${event}\\D`));
    await expectUnmarkedInView();
    expect(problems).toEqual([]);
  });

  test('keeps the faulty call in the editor after a jump to the violation, but not after a step there', async () => {
    const { page, problems } = await openSitePage(site, `tasks/${SNAPSHOTS}/`, { viewport });
    const reference = readFileSync(
      new URL(`../../../../../solutions/${SNAPSHOTS}/snapshots.ts`, import.meta.url),
      'utf8',
    );
    await grade(page, reference.replace('!== lastIncludedTerm) state.log = [];', '$&\n    state.log = [];'));
    const colourOf = (selector: string): Promise<string> =>
      page.evaluate(`getComputedStyle(document.querySelector('${selector}')).backgroundColor`);
    await page.locator('.cm-excerpt-line').first().waitFor();
    const colourInResult = await colourOf('.cm-excerpt-line');
    await click(page, 'Watch this run');
    await notesOf(page, 'What onInstallSnapshot');
    expect(await colourOf('.cm-path-line')).toBe(colourInResult);

    await click(page, 'Go to the violation');
    await page.locator('.cluster-ending').waitFor();
    await notesOf(page, 'What onInstallSnapshot');
    const pane = (await page.locator('.cm-scroller').boundingBox()) ?? expect.fail();
    const faultyLine = page.locator('.cm-path-line', { hasText: /^\s*state\.log = \[\];/ });
    await expect
      .poll(async () => (await faultyLine.boundingBox())?.y)
      .toSatisfy((y: number) => y > pane.y && y < pane.y + pane.height);
    expect(await page.locator('.cluster-caption').innerText()).not.toContain('termAt');
    const offender = (await page.locator('td .is-offending').boundingBox()) ?? expect.fail();
    const match = (await page.locator('td:has(.is-offending) .is-match').boundingBox()) ?? expect.fail();
    expect(offender.y + offender.height).toBeLessThanOrEqual(match.y);

    await page.locator('.cluster-caption').press('ArrowLeft');
    await click(page, 'Step forward');
    await notesOf(page, 'What your code did on S1');
    await click(page, 'Go to the violation');
    await notesOf(page, 'What onInstallSnapshot');

    // The key does what the button does, and both bring the sentence into sight.
    for (const width of [375, 660]) {
      await page.setViewportSize({ width, height: 667 });
      await page.getByRole('tab', { name: 'Cluster' }).click();
      for (const jump of [() => click(page, 'Go to the violation'), () => page.keyboard.press('v')]) {
        await page.locator('.cluster-caption').press('Home');
        await page.evaluate("document.querySelector('.task-cluster').scrollTop = 0");
        await jump();
        await expectWholeCaption(page);
        const { y, height } = (await page.locator('.cluster-wrong').boundingBox()) ?? expect.fail();
        expect(y + height).toBeLessThan(667);
      }
    }
    await page.setViewportSize(viewport);
    await notesOf(page, 'What onInstallSnapshot');
    expect(problems).toEqual([]);
  });

  test("keeps the ring's size up to a planned violation, which it tells as the summary does", async () => {
    const { page, problems } = await openSitePage(site, `tasks/${COMMITMENT}/`, { viewport });
    const file = new URL(`../../../../../solutions/${COMMITMENT}/live-commitment.ts`, import.meta.url);
    await grade(page, readFileSync(file, 'utf8').replace(/term === entry.term \? result : \{.*?\}/, 'result'));
    const headline = await page.locator('.counterexample > .suspect').first().innerText();
    await click(page, 'Watch this run');
    expect(await page.locator('.cluster-ending').innerText()).toBe(`✗ ${headline}`);
    expect(await page.locator('.ring-client.is-wrong').innerText()).toMatch(/✗ gets ok from S1/);
    expect(await page.locator('.ring-node.is-wrong').getAttribute('data-node')).toBe('S1');
    await page.getByRole('option', { name: 'onApplied, call 2 of 2' }).waitFor({ state: 'attached' });
    expect(await page.locator('.cluster-facts').isVisible()).toBe(false);
    expect(await page.locator('.log-leader-key').isVisible()).toBe(true);
    await expectWholeCaption(page);
    const marksFit = await page.evaluate<
      readonly boolean[]
    >(`[...document.querySelectorAll('td .log-mark')].map((mark) => {
      const text = document.createRange();
      text.selectNodeContents(mark.parentElement.firstChild.firstChild ?? mark.parentElement.firstChild);
      const [own, cell, term] = [mark, mark.parentElement, text].map((one) => one.getBoundingClientRect());
      return own.top >= cell.top && own.bottom <= cell.bottom && (own.left >= term.right || own.right <= term.left);
    })`);
    expect(new Set(marksFit)).toEqual(new Set([true]));

    const ring = page.locator('.ring-area');
    const { height } = (await ring.boundingBox()) ?? expect.fail();
    expect(height).toBeGreaterThan(230);
    await page.getByText('Rule and details').click();
    expect(await page.locator('.cluster-facts dt').allInnerTexts()).toEqual(['Rule', 'Expected', 'Got', 'Last event']);
    for (const key of ['End', 'ArrowLeft', 'Home', 'ArrowRight']) {
      await page.locator('.cluster-caption').press(key);
      expect([key, (await ring.boundingBox())?.height]).toEqual([key, height]);
    }
    expect(problems).toEqual([]);
  });

  test('says that it is loading until its code has arrived', async () => {
    const { page } = await openSitePage(site, `tasks/${TASK}/`, { viewport });
    await page.locator('.cm-content').waitFor();
    const firstText = await page.evaluate(`(() => {
      [...document.querySelectorAll('[role=tab]')].find((tab) => tab.textContent.includes('Cluster')).click();
      return document.querySelector('.cluster-pane').innerText;
    })()`);
    expect(firstText).toBe('Loading the cluster…');
    await page.locator('.cluster-loading').waitFor({ state: 'detached' });
  });

  test("opens a live run's code where it last ran, even if it only continued there", async () => {
    const { page, problems } = await openSitePage(site, `tasks/${TASK}/`, { viewport });
    await write(page, LATE_NO_OP);
    await page.getByRole('tab', { name: 'Cluster' }).click();
    await click(page, 'Run your code');
    await page.locator('td .log-entry.is-committed').first().waitFor();
    await click(page, 'Show code');
    expect(await notesOf(page, 'What onElected did on S1 when a write ended')).toMatch(/term (is|are both) 1\b/);
    await page.keyboard.press('[');
    expect(await notesOf(page, /What onElected did on S1 in event #\d+/)).toMatch(/waits here$/);

    await click(page, 'Timeline');
    await expectWholeCaption(page);
    expect(problems).toEqual([]);
  });
});
