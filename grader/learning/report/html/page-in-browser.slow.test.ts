import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { discover } from '../../../grading/workbook/discover.ts';
import { accessibilityProblems, hasBrowser, openPage } from '../../../testing/browser.ts';
import { everyOutcome, withoutRules } from '../../../testing/every-outcome.ts';
import { scratchFolder } from '../../../testing/scratch.ts';
import { smallWorkbook } from '../../../testing/small-workbook.ts';
import { renderReport } from './page.ts';
import { readWorkbook } from '../../study/workbook.ts';

const workbook = fileURLToPath(new URL('../../../..', import.meta.url));

test.runIf(hasBrowser())(
  'opens the workbook page from disk at phone width, with working links and search',
  async () => {
    const folder = join(scratchFolder(), 'my reports');
    mkdirSync(folder);
    const file = join(folder, 'all.html');
    const text = await renderReport(
      'html',
      everyOutcome,
      await readWorkbook(workbook, await discover(workbook)),
      workbook,
      { file },
    );
    writeFileSync(file, text);
    expect(text.length).toBeLessThan(1_000_000);

    const { page, problems } = await openPage(file, { viewport: { width: 360, height: 740 } });
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(360);
    const links = await page.evaluate<string[]>(
      '[...new Set(Array.from(document.links, ({ href }) => href.split("#")[0]))]',
    );
    expect(links.length).toBeGreaterThan(1);
    expect(links.filter((link) => !existsSync(fileURLToPath(link)))).toEqual([]);

    await page.click('#questions > summary');
    await page.click('#questions .group > summary');
    const question = page.locator('#questions .entry').first();
    expect(await question.locator('p').first().isVisible()).toBe(false);
    await question.locator('summary').press('Enter');
    expect(await question.locator('p').first().isVisible()).toBe(true);

    await page.fill('nav input', 'FLP result');
    expect(await page.getByRole('button', { name: 'What does the FLP result say' }).isVisible()).toBe(true);
    expect(await question.isVisible()).toBe(false);
    await page.press('nav input', 'Escape');
    expect(await page.locator('#tasks').isVisible()).toBe(true);
    expect(problems).toEqual([]);
  },
);

test.runIf(hasBrowser())('passes accessibility checks in light and dark mode with all sections expanded', async () => {
  const file = join(scratchFolder(), 'small.html');
  writeFileSync(file, await renderReport('html', everyOutcome, smallWorkbook, workbook));
  const { page, problems } = await openPage(file, { colorScheme: 'light' });
  await page.evaluate('for (const one of document.querySelectorAll("details")) one.open = true');
  expect(await accessibilityProblems(page)).toEqual([]);
  await page.emulateMedia({ colorScheme: 'dark' });
  expect(await accessibilityProblems(page)).toEqual([]);
  await page.fill('nav input', 'majority');
  expect(await accessibilityProblems(page)).toEqual([]);
  await page.press('nav input', 'Escape');
  await page.setViewportSize({ width: 360, height: 740 });
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(360);
  expect(problems).toEqual([]);
});

async function openFailure() {
  const file = join(scratchFolder(), 'failure.html');
  const tasks = everyOutcome.tasks
    .slice(0, 1)
    .map((task) => ({ ...task, tests: task.tests.filter(({ verdict }) => verdict !== 'grader-error') }))
    .map(withoutRules);
  writeFileSync(file, await renderReport('html', { tasks }, smallWorkbook, workbook));
  return openPage(file, { permissions: ['clipboard-read', 'clipboard-write'] });
}

test.runIf(hasBrowser()).each(['.focus a', '.strip [aria-current]'])(
  '%s opens the failure, and one hint at a time',
  async (link) => {
    const { page, problems } = await openFailure();
    const counterexample = page.locator('#task-03 .counterexample');
    expect(await counterexample.isVisible()).toBe(false);
    await page.press(link, 'Enter');
    expect(await counterexample.isVisible()).toBe(true);
    const hints = page.locator('#task-03 .hint > summary');
    expect(await hints.nth(1).isVisible()).toBe(false);
    await hints.first().click();
    expect([await hints.nth(1).isVisible(), await hints.nth(2).isVisible()]).toEqual([true, false]);
    expect(problems).toEqual([]);
  },
);

test.runIf(hasBrowser())('one click copies a command, or the location in a sentence', async () => {
  const { page, problems } = await openFailure();
  const copied: string[] = [];
  for (const button of await page.locator('.focus .copy').all()) {
    await button.click();
    await button.locator('+ *').getByText('Copied').waitFor();
    copied.push(await page.evaluate<string>('navigator.clipboard.readText()'));
  }
  expect(copied).toEqual([expect.stringMatching(/^tasks\/task-03\S*\.ts(:\d+)*$/), 'npx grade watch task-03']);
  expect(problems).toEqual([]);
});

test.runIf(hasBrowser())('the search finds folded results, and gives no hint away', async () => {
  const { page, problems } = await openFailure();
  await page.fill('nav input', 'survives figure (');
  await page.fill('nav input', 'survives FIGURE 8');
  await page.keyboard.press('Enter');
  await page.keyboard.press('Enter');
  expect(await page.locator('#task-03 .is-found:focus').innerText()).toContain('survives Figure 8');

  await page.fill('nav input', 'copies of the current term count');
  expect(await page.locator('#found').innerText()).toContain('Found in a hint.');
  expect(await page.locator('#found').innerText()).not.toContain('current term count');
  await page.locator('#found button').first().click();
  expect(await page.locator(':focus').innerText()).toContain('Hint 1 of 2');
  expect(await page.locator('.hint[open]').count()).toBe(0);
  expect(problems).toEqual([]);
});

test.runIf(hasBrowser())(
  'the search lists an exact phrase first, and matches only from the start of a word',
  async () => {
    const { page, problems } = await openFailure();
    const find = async (text: string, selector: string): Promise<readonly string[]> => {
      await page.fill('nav input', text);
      return page.locator(`#found ${selector}`).allInnerTexts();
    };
    // The failing task comes earlier on the page, and has these words too.
    const chapters = await find('entry is', '.aside');
    expect(chapters[0]).toBe('Common mistakes');
    expect(chapters).toContain('Tasks');
    expect(await find('ENTRY is', 'li:first-child p mark')).toEqual(['entry is']);
    expect(await find('ajorit', 'li')).toEqual([]);
    expect(await find('majorit', 'li')).not.toEqual([]);
    expect(await find('index', 'mark')).toContain('Index');
    expect(await find('[1, 2', 'mark')).toContain('[1, 2');
    expect(problems).toEqual([]);
  },
);

test.runIf(hasBrowser())('the strip is one Tab stop, and the arrow keys move within it', async () => {
  const { page, problems } = await openFailure();
  await page.focus('nav input');
  const stops: unknown[] = [];
  for (const key of ['Tab', 'ArrowRight', 'ArrowRight', 'Home', 'End', 'ArrowLeft', 'ArrowLeft', 'Tab']) {
    await page.keyboard.press(key);
    stops.push(await page.evaluate('document.activeElement.closest(".strip a")?.innerText ?? "outside"'));
  }
  expect(stops).toEqual(['3', '11', '11', '1', '11', '3', '1', 'outside']);
  expect(problems).toEqual([]);
});

test.runIf(hasBrowser())("an example's log stays on one line at any width", async () => {
  const { page } = await openFailure();
  await page.click('.focus .action');
  const lineCounts = await page.evaluate<number[]>(`{
    const line = document.querySelector('#task-03 .counterexample .schedule .text');
    const log = document.createRange();
    log.selectNodeContents(line.querySelector('.unbroken'));
    Array.from({ length: 12 }, (_, i) => {
      line.style.width = 13 + i + 'ch';
      return log.getClientRects().length;
    });
  }`);
  expect(new Set(lineCounts)).toEqual(new Set([1]));
});

test.runIf(hasBrowser())("a link or an address opens its task's fold", async () => {
  const file = join(scratchFolder(), 'small.html');
  writeFileSync(file, await renderReport('html', { tasks: [] }, smallWorkbook, workbook));
  const { page, problems } = await openPage(file);
  await page.fill('nav input', 'quorum');
  await page.goto(`${page.url()}#task-11`);
  await page.locator('#task-11[open]').waitFor();
  await page.click('#task-11 > summary');
  await page.click('.strip [href="#task-11"]');
  await page.locator('#task-11[open]').waitFor();
  await page.reload();
  await page.locator('#task-11[open]').waitFor();
  expect(problems).toEqual([]);
});
