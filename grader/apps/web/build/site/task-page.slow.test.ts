import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { beforeAll, describe, expect, test } from 'vitest';
import { loadStarter } from '../../../../teaching/authoring/starter-of.ts';
import type { Task } from '../../../../grading/results/model.ts';
import { accessibilityProblems, hasBrowser } from '../../../../testing/browser.ts';
import { root } from '../../../../testing/grade-code.ts';
import { buildTestSite, newProfile, openSitePage, serveTestSite } from '../../../../testing/site.ts';
import { FAULT_LEAD } from '../../../../learning/report/views/shared-texts.ts';
import { discover } from '../../../../grading/workbook/discover.ts';
import type { SiteServer } from './serve-site.ts';
import { grade, waitForResult, write } from '../../../../testing/site/workbench.ts';

const TASK = 'task-01-log-replication';
const PATH = `tasks/${TASK}/`;
const PAXOS = 'task-12-paxos-accept';
const viewport = { width: 1280, height: 720 };
const MARKUP = '<img src=x id=injected><b>bold</b>';
const reference = readFileSync(new URL(`../../../../../solutions/${TASK}/log-replication.ts`, import.meta.url), 'utf8');

function edited(text: string, replacement: string): string {
  expect(reference).toContain(text);
  return reference.replace(text, replacement);
}

/** Returns the reference with `statement` at the start of becomeLeader. */
function startingWith(statement: string): string {
  return edited('// Guess that every follower has the whole log. A wrong guess only costs a retry.', statement);
}

const click = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).first().click();
const text = (page: Page, selector: string) => page.locator(selector).first().innerText();

const openTab = (page: Page, name: string) => page.getByRole('tab', { name }).click();
const visiblePanes = async (page: Page) =>
  Promise.all((await page.locator('.pane:visible').all()).map((pane) => pane.getAttribute('aria-label')));
const stepLabel = (page: Page, step: number) =>
  page
    .locator('.step-marks a')
    .nth(step - 1)
    .getAttribute('aria-label');

async function expectHeadlineInView(page: Page): Promise<void> {
  const box = await page.locator('.counterexample > :first-child').boundingBox();
  expect(box && box.y + box.height).toBeLessThanOrEqual(viewport.height);
  expect(await page.evaluate(`document.querySelector('.result').scrollTop + scrollY`)).toBe(0);
}

async function expectAccessible(page: Page): Promise<void> {
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    expect(await accessibilityProblems(page, { exclude: ['.lesson'] })).toEqual([]);
  }
}

describe.runIf(hasBrowser())('the workbench of a task', () => {
  let site: SiteServer;
  beforeAll(async () => {
    site = await serveTestSite(await buildTestSite({ tasks: [TASK, 'task-02-log-matching', PAXOS] }));
  });

  test('leads from a failure, through its path, hints and prints, to its run', async () => {
    const { page, problems } = await openSitePage(site, PATH, { viewport });
    const faulty = edited('  void ctx.persist();\n}', '  console.log("appended", state.log.length);\n}');
    await grade(page, faulty);
    expect(await text(page, '.result')).toMatch(
      new RegExp(`^Most likely: .*does not persist[^]*^${FAULT_LEAD} [^]*Rule:`, 'm'),
    );
    const suspicion = (await page.locator('.suspicion').boundingBox()) ?? expect.fail();
    for (const part of await page.locator('#panel-summary .counterexample > :not(.suspicion):visible').all()) {
      const { y, height } = (await part.boundingBox()) ?? expect.fail();
      expect(y + height <= suspicion.y || y >= suspicion.y + suspicion.height, await part.innerText()).toBe(true);
    }
    const interview = await openSitePage(site, 'interview/', page.context());
    expect(await text(interview.page, '.drill')).toMatch(/mistake in your task-01 code[^]*persist an entry/);
    await interview.page.close();
    await expectHeadlineInView(page);
    for (const selector of ['.suspicion', '.cm-excerpt-line .cm-path-note']) {
      const boxes = await Promise.all((await page.locator(selector).all()).map((one) => one.boundingBox()));
      const inView = boxes.filter((box) => box && box.y > 0 && Math.floor(box.y + box.height) <= viewport.height);
      expect(inView, selector).not.toEqual([]);
    }
    expect(await text(page, '#requirement')).toMatch(/^Step 5: .*\s+Your code must/);
    expect(await stepLabel(page, 4)).toMatch(/\(passed\)$/);
    expect(await stepLabel(page, 5)).toMatch(/\(failing\)$/);
    expect(await text(page, '.announcer')).toMatch(/^\d+ of 12 tests passed/);
    const listedCount = await page.locator('.excerpt [data-line]').count();
    expect(await page.locator('.cm-excerpt-line').count()).toBe(listedCount);
    expect(await page.locator('.result .is-marked, .cm-suspect-line').count()).toBe(0);
    const notes = await page.locator('.cm-excerpt-line .cm-path-note').allInnerTexts();
    await click(page, 'Hide');
    expect(await page.locator('.cm-excerpt-line').count()).toBe(0);
    const lastLink = page.locator('.excerpt [data-line]').last();
    await lastLink.click();
    expect(await text(page, '.cm-lineNumbers .cm-activeLineGutter')).toBe(await lastLink.getAttribute('data-line'));
    await expect.poll(() => page.locator('.cm-excerpt-line').count()).toBe(listedCount);

    const translatedCode = `[...document.querySelectorAll('.result :is(pre, code, .schedule, .counterexample dd)')]
      .filter((element) => element.translate).map((element) => element.outerHTML)`;
    expect(await page.evaluate(translatedCode)).toEqual([]);

    await click(page, 'Hint');
    await click(page, 'Next hint: the fix');
    expect(await text(page, '.hints')).toMatch(/Hint 1 of 2: the rule[^]*Hint 2 of 2: the fix/);
    await expectAccessible(page);
    await page.getByRole('tab', { name: 'Printed' }).click();
    expect(await text(page, '#panel-printed')).toMatch(/appended \d/);
    await page.keyboard.press('ArrowRight');
    expect(await page.locator('.tests > li:visible').count()).toBe(12);
    await expectAccessible(page);
    expect(await page.locator('.result').textContent()).not.toMatch(/npx|--details/);
    await click(page, 'Watch this run');
    await page.locator('#pane-cluster .ring-node').first().waitFor();
    expect(await visiblePanes(page)).toEqual(['Cluster', 'Code']);
    await expectAccessible(page);
    await page.locator('#pane-cluster .ring-node').first().press('Enter');
    const logs = (await page.locator('#pane-cluster .log-grid').boundingBox()) ?? expect.fail();
    expect((await page.locator('.inspector').boundingBox())?.y).toBeGreaterThanOrEqual(logs.y + logs.height);

    await page.reload();
    await expect.poll(() => page.locator('.cm-excerpt-line .cm-path-note').allInnerTexts()).toEqual(notes);
    await openTab(page, 'Result');
    await click(page, 'Hint');
    await page.getByRole('heading', { name: 'Hint 2 of 2' }).waitFor();
    expect(problems).toEqual([]);
  });

  test("keeps each failure's hints, through another mistake and a visit to the solution", async () => {
    const { page, problems } = await openSitePage(site, PATH, { viewport });
    const taken = () => expect.poll(() => page.locator('.hints h3:visible').count());
    const faulty = edited('  void ctx.persist();\n}', '}');
    await grade(page, faulty);
    await click(page, 'Hint');
    await click(page, 'Next hint');
    await grade(page, startingWith('throw new Error("another mistake");'));
    await click(page, 'Hint');
    await taken().toBe(1);
    await grade(page, faulty);
    await taken().toBe(2);
    await expectHeadlineInView(page);

    for (const goBack of [() => page.goBack(), () => page.getByRole('link', { name: /^Back to/ }).click()]) {
      await page.getByRole('link', { name: 'See the solution' }).click();
      await page.waitForURL(/solutions/);
      await goBack();
      await taken().toBe(2);
    }
    await page.reload();
    await page.locator('.hints h3').first().waitFor({ state: 'attached' });
    expect(await visiblePanes(page)).toEqual(['Lesson', 'Code']);
    expect(problems).toEqual([]);
  });

  test('names the file without folders, in a compile error, a type error and a printed stack', async () => {
    const { page } = await openSitePage(site, PATH, { viewport });
    await grade(page, startingWith('if ('));
    expect(await text(page, '.result .notice.bad')).toMatch(/^log-replication\.ts:\d+(:\d+)? does not compile/);
    const statement = `console.log(new Error().stack); (null as unknown as typeof import('#harness')).absent();`;
    const source = startingWith(statement);
    const line = source.split('\n').findIndex((one) => one.includes(statement)) + 1;
    await grade(page, source);
    const shown = await page.locator('.result').textContent();
    expect(shown).toContain(`becomeLeader (log-replication.ts:${line}:`);
    expect(shown).not.toMatch(/blob:|tasks\/|workbook\//);
  });

  test('says that a stored result is of an earlier version, and points at no line', async () => {
    const { page, problems } = await openSitePage(site, PATH, { viewport });
    await grade(page, edited('  void ctx.persist();\n}', '}'));
    expect(await text(page, '.result')).not.toContain('earlier version');
    // Releases up to 1.2.0 stored a grading without their version.
    const removeVersion = `(async () => {
      const done = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
      const { name } = (await indexedDB.databases()).find(({ name }) => !name.endsWith(' sources'));
      const store = (await done(indexedDB.open(name))).transaction('gradings', 'readwrite').objectStore('gradings');
      const { workbookVersion, ...grading } = (await done(store.get('${TASK}'))) ?? {};
      if (workbookVersion) store.put(grading, '${TASK}');
      await new Promise((resolve) => (store.transaction.oncomplete = resolve));
      return Boolean(workbookVersion);
    })()`;
    await expect.poll(() => page.evaluate(removeVersion)).toBe(true);
    await page.reload();
    await openTab(page, 'Result');
    await click(page, 'Hint');
    await click(page, /^Next hint/);
    const shown = await text(page, '.result');
    expect(shown).toMatch(/\d+ of 17 points[^]*graded by an earlier version[^]*Hint 2 of 2/);
    expect(await page.locator('.result').textContent()).not.toMatch(/\blines? \d|\.ts:\d/);
    expect(await page.locator('.result [data-line], .cm-suspect-line, .cm-excerpt-line').count()).toBe(0);
    expect(problems).toEqual([]);
  });

  test('notes that a line throws, also after a reload, until the code changes', async () => {
    const { page, problems } = await openSitePage(site, PATH, { viewport });
    const faulty = startingWith('// @ts-expect-error\nstate.missing.field = 1;');
    const line = faulty.split('\n').findIndex((one) => one.includes('state.missing')) + 1;
    await grade(page, faulty);
    const notedLine = page.locator('.cm-excerpt-line', { hasText: /state\.missing.*throws/ });
    await notedLine.waitFor();
    expect(await page.locator('.result .is-marked, .cm-suspect-line').count()).toBe(0);
    await page.reload();
    await openTab(page, 'Result');
    await page.locator(`.path [data-line="${line}"]`).first().click();
    await notedLine.waitFor();
    expect(await page.locator('.outdated').isVisible()).toBe(false);
    await write(page, `\n${faulty}`);
    await page.reload();
    await openTab(page, 'Result');
    await page.locator('.outdated').waitFor();
    await page.locator(`.path [data-line="${line}"]`).first().click();
    await page.locator('.cm-line:has-text("state.missing")').waitFor();
    expect(await page.locator('.cm-suspect-line, .cm-path-note').count()).toBe(0);
    expect(problems).toEqual([]);
  });

  test('follows a value to the line that wrote it, from the result and from the editor', async () => {
    const { page, problems } = await openSitePage(site, PATH, { viewport });
    await grade(page, edited('const prevLogIndex = nextIndex - 1;', 'const prevLogIndex = nextIndex;'));
    const writer = await page.locator('.excerpt .origin-link').first().getAttribute('data-line');
    for (const pane of ['.cm-content', '.excerpt']) {
      await page.locator(`${pane} .origin-link`).first().click();
      expect(await text(page, '.cm-path-title')).toContain('What becomeLeader did in call 1');
      expect(await text(page, '.cm-lineNumbers .cm-activeLineGutter')).toBe(writer);
      await click(page, 'Back to the failure');
    }
    expect(await page.locator('.outdated').isVisible()).toBe(false);
    expect(problems).toEqual([]);
  });

  test("shows a chosen event's path in the editor, until the next edit", async () => {
    const { page, problems } = await openSitePage(site, PATH, { viewport });
    await grade(page, edited('  void ctx.persist();\n}', `  if (ctx.id === '${MARKUP}'.trim()) return;\n}`));
    await page.locator('.path-link[title*=onClientCommand]').first().click();
    await page.locator('.cm-path-line', { hasText: 'ctx.log.append' }).waitFor();
    expect((await page.locator('.cm-path-note').allInnerTexts()).join()).toMatch(/log \[.*\] → \[[^]*<img src=x/);
    expect(await page.locator('#injected').count()).toBe(0);
    expect(await page.locator('.cm-path-skipped').count()).toBeGreaterThan(0);
    await expectAccessible(page);

    await click(page, 'Watch this run');
    await page.locator('#pane-cluster .cluster-caption').press('Home');
    while ((await page.locator('.cluster-caption summary', { hasText: 'Event 1' }).count()) === 0)
      await page.keyboard.press('ArrowRight');
    await page.locator('.cm-path-title', { hasText: /on S\d in event #1\D/ }).waitFor();
    await page.locator('.cm-content').press('Space');
    expect(await page.locator('.cm-path-title, .cm-path-note, .cm-path-skipped').count()).toBe(0);
    expect(problems).toEqual([]);
  });

  test('acknowledges each step, from the starter to a solved task', async () => {
    const { page, problems } = await openSitePage(site, PATH, { viewport });
    await waitForResult(page, 'idle');
    await openTab(page, 'Result');
    const stepCount = await page.locator('.step-marks a').count();
    expect(await text(page, '.result')).toContain(`Step 1 of ${stepCount}`);
    await expectAccessible(page);
    const { tasks } = await discover(root);
    const starter = (await loadStarter(root, tasks.find(({ id }) => id === TASK) as Task)) ?? '';
    const firstStep = `for (const peer of ctx.peers) {
      state.nextIndex[peer] = ctx.log.lastIndex(state) + 1;
      state.matchIndex[peer] = 0;
    }`;
    await grade(page, starter.replace("return notWritten('becomeLeader');", firstStep.replace(' of ', ' in ')));
    expect(await page.locator('.type-error code').allInnerTexts()).toEqual(['for…in', 'of', 'in']);
    await grade(page, starter.replace("return notWritten('becomeLeader');", firstStep));
    expect(await text(page, '.result')).toMatch(/^2 of 17 points[^]*Step 1 passes[^]*Next, write makeAppendEntries/);
    expect(await stepLabel(page, 1)).toMatch(/^Step 1: .+ \(passed\)$/);
    expect(await page.locator('.counterexample').count()).toBe(0);
    await page.getByRole('link', { name: 'Read step 2' }).click();
    expect((await page.getByRole('heading', { name: 'Step 2:' }).boundingBox())?.y).toBeLessThan(viewport.height / 2);

    await grade(page, reference);
    expect(await text(page, '.score h2')).toBe('17 of 17 points');
    expect(await page.locator('.solved a').allInnerTexts()).toEqual([
      'Next: Log matching',
      'Compare solutions',
      'Practise interview questions',
    ]);
    expect(await page.locator('#requirement').isVisible()).toBe(false);
    expect(await page.locator('.step-marks [data-status=passed]').count()).toBe(stepCount);
    await expectAccessible(page);
    await click(page, 'Watch it run');
    expect(await visiblePanes(page)).toEqual(['Cluster', 'Code']);
    expect(problems).toEqual([]);
  });

  test('switches between four panes on a phone, keeps their positions, and shows more of them on wider screens', async () => {
    const { page, problems } = await openSitePage(site, PATH, {
      viewport: { width: 390, height: 844 },
      hasTouch: true,
    });
    const lessonTop = () => page.evaluate<number>(`document.querySelector('#content').scrollTop`);
    await waitForResult(page, 'idle');
    expect(await visiblePanes(page)).toEqual(['Lesson']);
    expect(await page.locator('#requirement').isVisible()).toBe(false);
    await openTab(page, 'Code');
    await page.getByRole('link', { name: 'Step 3:' }).tap();
    const top = await lessonTop();
    expect([await visiblePanes(page), top > 0]).toEqual([['Lesson'], true]);

    await page.getByRole('tab', { name: 'Lesson' }).press('ArrowRight');
    await grade(page, 'export const broken = ;');
    expect(await visiblePanes(page)).toEqual(['Result']);
    expect(await page.locator('#requirement').isVisible()).toBe(false);
    await expectAccessible(page);
    await page.locator('.notice [data-line="1"]').tap();
    expect(await text(page, '#requirement')).toMatch(/^Step 1: .*\s+Your code must/);
    await page.keyboard.type('// typed');
    expect(await text(page, '.cm-content')).toContain('// typed');

    // The learner leaves the result before the grading has ended.
    await page.evaluate(
      `for (const name of ['[data-command=grade]', '#tab-lesson']) document.querySelector(name).click()`,
    );
    await waitForResult(page, 'done');
    expect([await visiblePanes(page), await lessonTop()]).toEqual([['Lesson'], top]);
    await page.evaluate(`document.querySelector('#content').scrollTop += 500`);
    await page.reload();
    await expect.poll(lessonTop).toBe(top + 500);

    await page.setViewportSize(viewport);
    await expect.poll(() => visiblePanes(page)).toEqual(['Lesson', 'Code']);
    await page.setViewportSize({ width: 1728, height: 960 });
    await expect.poll(() => visiblePanes(page)).toEqual(['Lesson', 'Result', 'Code']);
    expect(await accessibilityProblems(page, { exclude: ['.lesson'] })).toEqual([]);
    expect(problems).toEqual([]);
  });

  test('opens a walkthrough by keyboard and by a link, and quotes it as the last hint', async () => {
    const { page, problems } = await openSitePage(site, `tasks/${PAXOS}/#step-2-walkthrough`, { viewport });
    const opened = () => page.locator('.prose details[open] > summary').allInnerTexts();
    await waitForResult(page, 'idle');
    expect(await opened()).toEqual(['Walkthrough of step 2']);
    await page.locator('#step-2-walkthrough').press('Enter');
    expect(await opened()).toEqual([]);

    await click(page, 'Grade');
    await waitForResult(page, 'done');
    await click(page, 'Hint');
    const link = page.getByRole('link', { name: 'Open the walkthrough' });
    // The second time, the address doesn't change.
    for (let i = 0; i < 2; i++) {
      await openTab(page, 'Result');
      await link.click();
      expect(await opened()).toEqual(['Walkthrough of step 1']);
      await page.keyboard.press('Enter');
      expect(await opened()).toEqual([]);
    }

    const paxos = readFileSync(new URL(`../../../../../solutions/${PAXOS}/paxos-accept.ts`, import.meta.url), 'utf8');
    await grade(page, paxos.replace('state.acceptedV = v;', 'state.acceptedV = null;'));
    await expectHeadlineInView(page);
    await click(page, 'Hint');
    await page.getByRole('heading', { name: 'things to check' }).waitFor();
    expect(await link.count()).toBe(0);
    await click(page, 'Next hint: the walkthrough');
    await page.getByRole('link', { name: 'See the solution' }).waitFor();
    const walkthrough = await page.locator('#step-3-walkthrough + *').textContent();
    expect(await page.locator('.result').textContent()).toContain(walkthrough);
    expect(await link.count()).toBe(0);
    await expectAccessible(page);

    await openTab(page, 'Lesson');
    await page.locator('#step-3-walkthrough').press('Enter');
    await openTab(page, 'Result');
    await page.emulateMedia({ media: 'print' });
    expect(await visiblePanes(page)).toEqual(['Lesson']);
    expect(await page.evaluate('document.body.offsetHeight')).toBeGreaterThan(3 * viewport.height);
    expect(await page.locator('.walkthrough:visible').count()).toBe(1);
    expect(problems).toEqual([]);
  });

  test('survives endless code, which can be stopped or replaced without changing the stored result', async () => {
    const { page, problems } = await openSitePage(site, PATH, { viewport });
    await grade(page, startingWith('for (;;);'));
    expect(await text(page, '.counterexample')).toMatch(/loop/i);
    const score = await text(page, '.score:has(+ .result-bar)');

    const hanging = edited('ctx.log.append(', '/^(a+)+$/.test("a".repeat(64) + "!");\n  ctx.log.append(');
    await write(page, hanging.replace('[peer, 0]', '[peer, 1]'));
    await page.keyboard.press('Control+Enter');
    await page.locator('.result[data-state=running] .first-failure').waitFor();
    expect(await text(page, '.first-failure')).toContain('matchIndex[S2] is 1, but it should be 0');
    await page.keyboard.type('// still responsive');
    expect(await text(page, '.cm-content')).toContain('// still responsive');
    await click(page, 'Stop');
    await waitForResult(page, 'stopped');
    expect(await text(page, '.announcer')).toContain('Your points are unchanged');
    await expectAccessible(page);
    await page.reload();
    await openTab(page, 'Result');
    await page.locator('.outdated').waitFor();
    expect(await text(page, '.score:has(+ .result-bar)')).toBe(score);

    await click(page, 'Grade');
    await page.locator('.first-failure').waitFor();
    expect(await accessibilityProblems(page, { exclude: ['.lesson'] })).toEqual([]);
    await grade(page, 'export const restarted = ;');
    expect(await text(page, '.notice [data-line="1"]')).toContain('log-replication.ts:1');
    await expectAccessible(page);

    await click(page, 'Reset');
    expect(await text(page, '.cm-content')).toContain('Task 1: Log replication');
    await click(page, 'Undo');
    expect(await text(page, '.cm-content')).toContain('restarted');
    expect(problems).toEqual([]);
  });

  test('replaces a worker that hangs, and a compiler that crashes', async () => {
    const { page } = await openSitePage(site, PATH, { viewport });
    await grade(page, startingWith(`void ${'('.repeat(100_000)}1${')'.repeat(100_000)};`));
    expect(await text(page, '#panel-summary')).toContain('nests too deeply');
    await grade(page, `/^(a+)+$/.test('a'.repeat(64) + '!');\n${reference}`);
    expect(await text(page, '#panel-summary')).toMatch(/10 s/);
    await grade(page, startingWith('void [indexedDB];'));
    expect(await text(page, '.counterexample')).toContain('indexedDB is not defined');
  });

  test('waits for a slow compiler without giving a result, and replaces it when the code has changed', async () => {
    const { page } = await openSitePage(site, PATH, { viewport });
    // The compiler takes exponential time for this.
    await write(page, `${reference}\nvoid (${'a ? (b) : c => '.repeat(40)}1);`);
    await page.keyboard.press('Control+Enter');
    await page.getByText('You can keep waiting').waitFor();
    expect(await page.locator('.result').getAttribute('data-state')).toBe('running');
    await grade(page, 'export const restarted = ;');
    expect(await text(page, '#panel-summary')).toContain('does not compile');
  });

  test('shows markup in prints, errors, values and code as text', async () => {
    const { page, problems } = await openSitePage(site, PATH, { viewport });
    for (const source of [
      startingWith(`console.log('${MARKUP}'); throw new Error('${MARKUP}');`),
      edited('leaderId: ctx.id', `leaderId: '${MARKUP}'`),
      `const broken = '${MARKUP}' +;`,
    ]) {
      await grade(page, source);
      expect(await text(page, '#panel-summary')).toContain(MARKUP);
      expect(await page.locator('#injected, :is(#workbench, .result) b').count()).toBe(0);
    }
    expect(problems).toEqual([]);
  });

  test('offers to try again if the editor or the grader cannot be downloaded', async () => {
    const profile = await newProfile({ viewport });
    await profile.route('**/book.json', (route) => route.abort());
    const { page } = await openSitePage(site, PATH, profile);
    expect(await text(page, '.retry')).toContain('The editor could not be loaded');
    await profile.unrouteAll();
    await profile.route('**/suite-worker.js', (route) => route.abort());
    await click(page, 'Try again');
    await click(page, 'Grade');
    expect(await text(page, '.result .retry')).toContain('Your code was not graded');
    await profile.unrouteAll();
    await click(page, 'Try again');
    await waitForResult(page, 'done');
  });
});
