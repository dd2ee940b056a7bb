import { readFileSync } from 'node:fs';
import glob from 'fast-glob';
import type { Page } from 'playwright-core';
import { beforeAll, describe, expect, test } from 'vitest';
import { createQuiz } from '../../../../learning/study/quiz/quiz.ts';
import { accessibilityProblems, hasBrowser } from '../../../../testing/browser.ts';
import { addLearner, type SiteLearner } from '../../../../testing/site-learner.ts';
import { buildTestSite, FIRST_TASKS, openSitePage, serveTestSite } from '../../../../testing/site.ts';
import type { SiteServer } from './serve-site.ts';

const task = 'task-03-commitment';
const reference = readFileSync(new URL(`../../../../../solutions/${task}/commitment.ts`, import.meta.url), 'utf8');
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true };

const overflowOf = (page: Page) => page.evaluate('document.documentElement.scrollWidth - innerWidth');

describe.runIf(hasBrowser())('the quiz, interview and solution pages', () => {
  let folder: string;
  let site: SiteServer;
  let learner: SiteLearner;
  beforeAll(async () => {
    folder = await buildTestSite({ tasks: FIRST_TASKS });
    site = await serveTestSite(folder);
    learner = await addLearner(folder, site);
  });

  test('a newcomer can practise on a phone, and the rating survives a reload', async () => {
    const { page, problems } = await openSitePage(site, 'interview/', PHONE);
    const question = page.locator('.drill h2');
    const first = await question.textContent();
    expect(await page.locator('.drill').textContent()).toContain('New · 10 to go');
    expect(await page.locator('.drill .prose').count()).toBe(0);
    await page.getByRole('button', { name: 'Show the answer' }).tap();
    expect(await overflowOf(page)).toBe(0);
    expect(await accessibilityProblems(page)).toEqual([]);
    await page.getByRole('button', { name: /^easy \d+ days/ }).tap();

    await page.reload();
    expect(await question.textContent()).not.toBe(first);
    expect(await page.locator('.question-counts').textContent()).toMatch(/new, 1 for later$/);
    await page.getByRole('button', { name: 'Browse all' }).tap();
    expect(await page.locator('.question-group summary', { hasText: first ?? '' }).textContent()).toMatch(
      /in \d+ days$/,
    );
    expect(await overflowOf(page)).toBe(0);
    expect(await accessibilityProblems(page)).toEqual([]);
    expect(problems).toEqual([]);
  });

  test('a wrong quiz answer on a phone gets a run to watch, survives a reload, and brings its card forward', async () => {
    const [question] = createQuiz({ topics: ['commitment'], seed: 5, count: 1 }, []).questions();
    const { page, problems } = await openSitePage(site, 'quiz/?topic=commitment&seed=5&count=1', {
      ...PHONE,
      reducedMotion: 'reduce',
    });
    const answer = async (text: string) => {
      await page.getByLabel('Your answer').fill(text);
      await page.getByRole('button', { name: 'Check' }).tap();
    };
    await answer('2 or 3');
    await page.getByText('Answer with a whole number').waitFor();
    await answer('0');
    const verdict = page.getByText(`Not quite. The answer is: ${question?.key.join()}.`);
    await verdict.waitFor();
    expect(await overflowOf(page)).toBe(0);
    expect(await accessibilityProblems(page)).toEqual([]);

    const entries = await page.locator('.quiz-logs td').allTextContents();
    await page.getByRole('button', { name: 'Watch it run' }).tap();
    await page.locator('dialog .log-grid').waitFor();
    expect(
      (await page.locator('dialog .log-grid tbody .log-entry').allTextContents()).join('').replaceAll(/\D/g, ''),
    ).toBe(entries.join(''));

    await page.evaluate(`new Promise((resolve) => { onhashchange = () => resolve(); location.hash = 'content'; })`);
    await page.reload();
    await verdict.waitFor();
    await page.getByRole('button', { name: 'Finish' }).tap();
    await page.getByText('Your weakest topic is “Commitment” (a wrong quiz answer)').waitFor();
    await page.getByRole('link', { name: 'Practise the cards' }).tap();
    expect(await page.locator('.drill h2').textContent()).toContain('an entry from an earlier term');
    expect(problems).toEqual([]);
  });

  test('the quiz takes several choices, folds reference code behind a warning, and reports a bad address', async () => {
    const [question] = createQuiz({ topics: ['reads'], seed: 5, count: 1 }, []).questions();
    const { page, problems } = await openSitePage(site, 'quiz/?topic=reads&seed=5');
    await page.getByRole('button', { name: 'Check' }).click();
    await page.getByText('Choose an answer first.').waitFor();
    for (const name of ['none', ...(question?.key ?? [])]) await page.getByRole('checkbox', { name }).check();
    await page.keyboard.press('Enter');
    expect(await page.locator('h3:focus').textContent()).toMatch(/^Correct/);

    await page.getByLabel('Topic').selectOption('changes');
    expect(await page.locator('.quiz summary').textContent()).toContain('which you have not solved yet');
    expect(await page.locator('.diff-listing').isHidden()).toBe(true);

    await page.getByLabel('Topic').selectOption('locks');
    await page.getByRole('button', { name: 'Skip' }).click();
    await page.getByRole('button', { name: 'Next question' }).click();
    expect(await page.locator('.quiz details').textContent()).toMatch(/as in question 1.*2018 paper/);

    await page.goto(`${site.url}quiz/?count=many`);
    await page.getByText('The count in this address must be a whole number').waitFor();
    expect(problems).toEqual([]);
  });

  test("a task's drill works by keyboard, and repeats a forgotten question", async () => {
    const { page, problems } = await openSitePage(site, `interview/?task=${task}`);
    const question = page.locator('.drill h2');
    const asked = [];
    for (const key of '144444') {
      asked.push(await question.textContent());
      // A rating does nothing until the answer is shown.
      await page.keyboard.press('2');
      await page.keyboard.press('Space');
      await page.keyboard.press(key);
    }
    expect(new Set(asked).size).toBe(5);
    expect(asked[5]).toBe(asked[0]);
    expect(await page.locator('.drill').textContent()).toContain(
      '6 answers: 1 again, 5 easy. The next question is due',
    );
    expect(await page.locator('.drill').textContent()).toContain(
      'Your weakest topic is “Commitment” (a forgotten answer).',
    );

    await page.getByLabel('Ask all').check();
    expect(await page.locator('.drill-state').textContent()).toContain('5 to go');

    await page.getByLabel('Task').selectOption('');
    await page.locator('#app').getByLabel('Search').fill('2-3');
    expect(await page.locator('.question-counts').textContent()).toMatch(/^10 questions/);
    await page.locator('#app').getByLabel('Search').fill('hartbeat');
    expect(await page.locator('#app .notice').textContent()).toContain('Did you mean “heartbeat');
    await page.locator('#app').getByLabel('Search').fill('when is an entry committed');
    expect(await page.locator('.best-cards a').count()).toBe(3);
    await page.locator('#app').getByLabel('Search').fill('odd size');
    await page.getByRole('button', { name: 'Browse all' }).click();
    await page.reload();
    expect(await page.locator('.question-group summary').first().textContent()).toContain(
      'Why do clusters have an odd size?',
    );
    expect(problems).toEqual([]);
  });

  test('solutions are fetched only once the task is solved, and stay unlocked', async () => {
    const { page, problems } = await openSitePage(site, 'solutions/');
    const fetched: string[] = [];
    page.on('request', (request) => fetched.push(...(/solutions-.*\.json/.exec(request.url()) ?? [])));
    await page.getByRole('link', { name: 'Task 3' }).click();
    expect(await page.locator('#app .notice').textContent()).toContain('your best is 0 of 20 points');
    expect(await accessibilityProblems(page)).toEqual([]);
    expect(fetched).toEqual([]);

    const editor = await openSitePage(site, 'puzzles/', page.context());
    await learner.grade(editor.page, task, reference);
    await editor.page.reload();
    await editor.page.getByRole('button', { name: 'Play the next puzzle' }).click();
    await editor.page.waitForURL(new RegExp(`task=${task}&puzzle=`));
    expect(await page.locator('.listing').textContent()).toBe(reference);
    expect(fetched).toEqual([`solutions-${task}.json`]);

    await learner.save(editor.page, task, reference.replace('return quorumIndex;', 'return 0; // <b>mine</b>'));
    await page.getByRole('button', { name: 'Differences from your file' }).click();
    await page.reload();
    await page.getByText('has the same code').waitFor();
    const [own, design] = await page.locator('.function-pairs section').last().locator('pre').allTextContents();
    expect(own).toMatch(/^export function nextCommitIndex[^/]*return 0;\n}\n$/);
    expect(design).toMatch(/^export function nextCommitIndex[^]*return quorumIndex;/);
    await page.getByText('Every line that differs').click();
    expect(await page.locator('.of-first').textContent()).toBe('−  return 0; // <b>mine</b>\n');
    expect(await page.locator('.of-second').textContent()).toBe('+  return quorumIndex;\n');
    expect(await accessibilityProblems(page)).toEqual([]);
    await page.setViewportSize({ width: 390, height: 844 });
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
    await page.getByLabel('Design').selectOption('bisection');
    expect(await page.locator('.listing').textContent()).toContain('uses a binary search');
    expect(problems).toEqual([]);
  });

  test("an unsolved task's solution opens after a confirmation, if the edition allows it", async () => {
    const { page, problems } = await openSitePage(site, `solutions/?task=${task}`);
    await page.getByRole('button', { name: 'See the solution anyway' }).click();
    expect(await page.locator('#app .notice').textContent()).toContain('Show the whole solution?');
    await page.getByRole('button', { name: 'Show the solution' }).click();
    expect(await page.locator('.listing').textContent()).toBe(reference);

    await page.route('**/book.json', async (route) => {
      const book = (await (await route.fetch()).json()) as object;
      await route.fulfill({ json: { ...book, allowsReveal: false } });
    });
    await page.reload();
    await page.getByText('your best is 0 of 20 points').waitFor();
    expect(await page.locator('#app button').count()).toBe(0);
    expect(problems).toEqual([]);
  });

  test("a step's solution opens after a confirmation, without the later steps", async () => {
    const { page, problems } = await openSitePage(site, `solutions/?task=${task}&step=1`);
    await page.getByRole('button', { name: 'See the solution anyway' }).click();
    expect(await page.locator('#app .notice').textContent()).toContain('Show the code of step 1?');
    await page.getByRole('button', { name: 'Show the solution' }).click();
    const listing = await page.locator('.listing').textContent();
    expect(listing).toContain("−  return notWritten('quorumMatch');");
    expect(listing).not.toContain('return quorumIndex');
    await page.goto(page.url().replace('step=1', 'step=9'));
    await page.getByText('No solution is available for this step.').waitFor();
    expect(problems).toEqual([]);
  });

  test('a site without solutions has no readable one', async () => {
    const filesWithSolution = (cwd: string) =>
      glob
        .sync('**/*.{html,js,json}', { cwd, absolute: true })
        .filter((file) => /const quorumIndex = quorumMatch|Another correct design/.test(readFileSync(file, 'utf8')));
    const withheld = await buildTestSite({ tasks: [task], hasSolutions: false });
    expect(filesWithSolution(folder)).not.toEqual([]);
    expect(filesWithSolution(withheld)).toEqual([]);
    const { page } = await openSitePage(await serveTestSite(withheld), `solutions/?task=${task}`);
    expect(await page.locator('#app .notice').textContent()).toContain('does not include the solutions');
  });
});
