import { hash } from 'node:crypto';
import { join } from 'node:path';
import { deflateRawSync } from 'node:zlib';
import type { BrowserContextOptions, Page } from 'playwright-core';
import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import type { PlayedRun } from '../../../learning/progress/played-run.ts';
import { accessibilityProblems, hasBrowser, openPage } from '../../../testing/browser.ts';
import { choose, makeMove, readTraceHash } from '../../../testing/cli/cluster-page.ts';
import { gradeIn } from '../../../testing/cli/grade-in.ts';
import { copyTask } from '../../../testing/copy-task.ts';
import { fixtureFile } from '../../../testing/stored/fixtures.ts';
import { emptyWorkbook } from '../../../testing/workbook.ts';

const book = emptyWorkbook();
const { grade } = gradeIn(book);
for (const id of ['task-03-commitment', 'task-05-election-restriction']) copyTask(book, id);

const PAUSED = { reducedMotion: 'reduce' } as const;

async function open(name: string, options: BrowserContextOptions = {}): Promise<Page> {
  const { page } = await openPage(join(book.root, `.grade/play/${name}.html`), options);
  await readTraceHash(page);
  return page;
}

const click = (page: Page, name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();

/** Runs the command of the notice about a saved run, and expects the page's trace. */
async function expectCommandToReplay(page: Page): Promise<void> {
  const command = await page.locator('.save-notice .replay-command code').innerText();
  const { out } = await grade(...command.split(' ').slice(2), '--all');
  expect(out.replaceAll(/\s+/g, ' ')).toContain(`sha-256 ${await readTraceHash(page)}`);
}

describe.runIf(hasBrowser())('the controls of the play page', () => {
  beforeAll(async () => {
    await grade('play', '5');
    await grade('play', '--puzzle', 'figure-8');
  });

  test('Space pauses and continues, whatever has been clicked or selected', async () => {
    const page = await open('task-05-cluster');
    const pressSpace = async (label: 'Run' | 'Pause'): Promise<void> => {
      await page.keyboard.press('Space');
      await page.locator('.time-run', { hasText: label }).waitFor();
    };
    await page.keyboard.press('2');
    await page.getByRole('button', { name: 'Crash', exact: true }).waitFor();
    await pressSpace('Run');
    await page.getByText('Paused until you close this').waitFor({ state: 'detached' });
    expect(await page.locator('.inspector').count()).toBe(1);
    await pressSpace('Pause');
    await page.locator('.ring-node.is-leads').waitFor();
    expect(await page.locator('.ring-node.is-down').count()).toBe(0);

    for (const control of ['Crash the leader', 'Clients write']) {
      await page.getByText(control).click();
      for (const label of ['Run', 'Pause', 'Run', 'Pause'] as const) await pressSpace(label);
    }
    expect(await page.locator('.ring-node.is-down').count()).toBe(1);
    expect(await page.getByLabel('Clients write').isChecked()).toBe(false);
  });

  test('Space presses the button or switch that Tab has reached', async () => {
    const page = await open('task-05-cluster', PAUSED);
    await page.locator('[data-node=S2]').click();
    await page.locator('.inspector[aria-busy=false]').waitFor();
    for (const key of ['Enter', 'Tab', 'Tab']) await page.keyboard.press(key);
    expect(await page.locator(':focus').textContent()).toBe('Crash');
    await page.keyboard.press('Space');
    await page.locator('[data-node=S2].is-down:focus').waitFor();

    await page.getByLabel('Clients write').click();
    for (const key of ['Tab', 'Space', 'Shift+Tab', 'Space']) await page.keyboard.press(key);
    await expect.poll(() => page.getByRole('checkbox', { checked: true }).count()).toBe(2);
    expect(await page.locator('.time-run').innerText()).toContain('Run');
  });

  test('a run saved during a step gets a command that needs no file', async () => {
    const page = await open('task-05-cluster');
    await page.evaluate(`new Promise((resolve) => {
      const { postMessage } = Worker.prototype;
      Worker.prototype.postMessage = function (request) {
        Worker.prototype.postMessage = postMessage;
        window.finishStep = () => this.postMessage(request);
        resolve();
      };
    })`);
    await click(page, 'Save run');
    await makeMove(page, () => page.evaluate('finishStep()'));
    await expectCommandToReplay(page);
    expect(await accessibilityProblems(page)).toEqual([]);
  });

  test('a run too long for a command line gets the path of its download', async () => {
    const saved = JSON.parse(fixtureFile('1.4.0', 'runs', 'election.json').toString()) as PlayedRun;
    const text = Array.from({ length: 200 }, (_, i) => hash('sha256', String(i), 'base64url')).join(' ');
    const schedule = [...saved.schedule, { id: 12, at: 400, choice: { do: 'note', text } }];
    const page = await open('task-05-cluster', PAUSED);
    const fragment = deflateRawSync(JSON.stringify({ ...saved, schedule })).toString('base64url');
    await makeMove(page, async () => {
      await page.goto(`${page.url()}#${fragment}`);
    });
    const [download] = await Promise.all([page.waitForEvent('download'), click(page, 'Save run')]);
    await download.saveAs(join(book.root, 'home/Downloads', download.suggestedFilename()));
    vi.stubEnv('HOME', join(book.root, 'home'));
    onTestFinished(() => void vi.unstubAllEnvs());
    expect(await page.locator('.replay-command code').innerText()).toContain(download.suggestedFilename());
    await expectCommandToReplay(page);
  });

  test('a reload keeps the switches and the speed', async () => {
    const page = await open('task-05-cluster', PAUSED);
    await page.getByLabel('Random faults').check();
    await page.getByLabel('Clients write').uncheck();
    await page.getByLabel('Speed').selectOption('4');
    await page.reload();
    expect(await page.getByLabel('Random faults').isChecked()).toBe(true);
    expect(await page.getByLabel('Clients write').isChecked()).toBe(false);
    expect(await page.getByLabel('Speed').inputValue()).toBe('4');
    await click(page, 'Run');
    await page.locator('.time-mark:is(.is-crash, .is-links)').first().waitFor();
  });

  test('"Previous run" reaches every run that "Start over" has replaced', async () => {
    const page = await open('task-05-cluster', PAUSED);
    const hashes: (string | null)[] = [];
    for (const choice of ['S1 Crash', 'S2 Crash']) {
      await choose(page, choice, 'S3 election');
      hashes.unshift(await readTraceHash(page));
      await makeMove(page, () => click(page, 'Start over'));
    }
    await choose(page, 'S3 Crash');
    hashes.push(await readTraceHash(page));
    for (const expected of hashes) {
      const address = page.url();
      await makeMove(page, () => click(page, 'Previous run'));
      expect(await readTraceHash(page)).toBe(expected);
      await page.waitForURL((url) => url.href !== address);
    }
    await page.reload();
    expect(await readTraceHash(page)).toBe(hashes.at(-1));
  });

  test.each([
    [1280, 720],
    [375, 667],
  ])('at %i × %i, each hint comes into sight, and a reload keeps them', async (width, height) => {
    const page = await open('puzzle-figure-8', { viewport: { width, height } });
    const hints = page.locator('.puzzle li');
    for (let i = 0; i < 7; i++) {
      await click(page, 'Hint');
      const hint = (await hints.nth(i).boundingBox()) ?? expect.fail();
      const list = (await page.locator('.puzzle ol').boundingBox()) ?? expect.fail();
      expect(hint.y).toBeGreaterThanOrEqual(list.y - 1);
      expect(hint.y + hint.height).toBeLessThanOrEqual(Math.min(height, list.y + list.height) + 1);
    }
    const texts = await hints.allTextContents();
    await page.reload();
    await hints.nth(6).waitFor();
    expect(await hints.allTextContents()).toEqual(texts);
    // The puzzle's opening notice must not hide this one.
    await click(page, 'Save run');
    await page.locator('.save-notice').waitFor();
  });
});
