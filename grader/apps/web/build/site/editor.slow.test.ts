import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { beforeAll, describe, expect, test } from 'vitest';
import { diagnose } from '../../../../grading/diagnosis/diagnose.ts';
import { loadMistakes } from '../../../../grading/diagnosis/load-mistakes.ts';
import { findTypeErrors } from '../../../../grading/diagnosis/syntax/type-errors.ts';
import { pathView } from '../../../../learning/report/views/failure/path-view.ts';
import type { RunResult } from '../../../../grading/results/model.ts';
import { accessibilityProblems, hasBrowser } from '../../../../testing/browser.ts';
import { buildEditorPage } from '../../../../testing/editor-page.ts';
import { gradeCode, root } from '../../../../testing/grade-code.ts';
import { newProfile, openSitePage, serveTestSite } from '../../../../testing/site.ts';
import { emptyWorkbook } from '../../../../testing/workbook.ts';
import type { SiteServer } from './serve-site.ts';

const TASK = 'task-01-log-replication';
const FILE = `tasks/${TASK}/log-replication.ts`;
const HANDLER = `import type { RaftContext, RaftState } from '#harness';
export function becomeLeader(state: RaftState, ctx: RaftContext): void {
  state.commitIndex = 0;
}
`;
/** Has a catalogued mistake, and a name that only a worker defines. */
const FAULTY = readFileSync(join(root, 'solutions', TASK, 'log-replication.ts'), 'utf8')
  .replace('state.votedFor = null;', '')
  .concat('export const where = () => location;\n');
/** The parser takes exponential time for this. */
const UNPARSEABLE = 'async <T>(a = '.repeat(40);

let server: SiteServer;

const call = <T>(page: Page, name: string, ...values: unknown[]) =>
  page.evaluate<T>(`${name}(...${JSON.stringify(values)})`);
const textsOf = (page: Page, selector: string) => expect.poll(() => page.locator(selector).allTextContents());

async function profileWithoutTypes(answer: 'never' | 'error') {
  const profile = await newProfile();
  await profile.route('**/types.json', (route) => (answer === 'error' ? route.abort() : undefined));
  return profile;
}

async function gradeWithoutDiagnosis(source: string): Promise<RunResult> {
  const { cause: _, counterexample: _name, diagnoses: _diagnoses, ...result } = (await gradeCode(TASK, source)).result;
  return { firstSeed: 1, seeds: 1, tasks: [{ ...result, file: FILE }] };
}

describe.runIf(hasBrowser())('in a browser', () => {
  beforeAll(async () => {
    server = await serveTestSite(await buildEditorPage(TASK));
  });

  test('the editor shows errors, completions and documentation', async () => {
    const { page, problems } = await openSitePage(server);
    await call(page, 'editor.setSource', HANDLER.replace('commitIndex', 'comitIndex'));
    await textsOf(page, '.cm-lintRange-error').toEqual(['comitIndex']);
    await page.hover('.cm-lintRange-error');
    await textsOf(page, '.cm-diagnostic').toEqual([expect.stringContaining("Did you mean 'commitIndex'?")]);
    await page.dblclick('.cm-lintRange-error');
    await page.keyboard.insertText('commitIndex');
    await textsOf(page, '.cm-lintRange-error').toEqual([]);

    await page.keyboard.press('End');
    await page.keyboard.type('\nctx.');
    await textsOf(page, '[role=option]').toEqual(expect.arrayContaining(['peers', 'persist', 'send']));
    await page.keyboard.type('persi');
    await textsOf(page, '.cm-completionInfo').toEqual([expect.stringMatching(/persist\(\): Promise<void>.*disk/s)]);
    expect(await accessibilityProblems(page)).toEqual([]);
    await page.getByRole('option', { name: 'persist' }).click();
    await page.keyboard.type("(); ctx.send('S1', ");
    await textsOf(page, '.cm-signature strong').toEqual([expect.stringMatching(/^message:/)]);
    expect(await call(page, 'editor.getSource')).toContain("= 0;\n  ctx.persist(); ctx.send('S1', )\n");

    await call(page, 'editor.setSource', '/** Is `<b>` <img src=x> bold? */\nconst answer = 1;\nanswer;');
    await call(page, 'editor.goToLine', 3);
    await page.keyboard.press('ControlOrMeta+k');
    await page.keyboard.press('ControlOrMeta+i');
    await textsOf(page, '.cm-tooltip-hover').toEqual(['const answer: 1Is <b> <img src=x> bold?']);

    await call(page, 'editor.setSource', HANDLER);
    await page.getByText('commitIndex', { exact: false }).hover({ position: { x: 100, y: 10 } });
    await textsOf(page, '.cm-tooltip-hover p').toEqual([expect.stringMatching(/commit/)]);
    expect(problems).toEqual([]);
  });

  test('the editor explains misused JavaScript and a missing brace', async () => {
    const { page, problems } = await openSitePage(server);
    const withBody = (body: string) => call(page, 'editor.setSource', HANDLER.replace('state.commitIndex = 0;', body));
    await withBody("if (state.role = 'leader') return;\n  for (const peer in ctx.peers) state.nextIndex[peer] = 1;");
    await textsOf(page, '.cm-lintRange-error').toEqual(["state.role = 'leader'", 'ctx.peers']);
    await page.locator('.cm-lintRange-error').last().hover();
    await textsOf(page, '.cm-diagnostic').toEqual([expect.stringContaining('Write of instead of in.')]);

    await withBody('for (const peer of ctx.peers) {\n    state.nextIndex[peer] = 1;\n  state.commitIndex = 0;');
    await textsOf(page, '.cm-lintRange-error').toContain('state.nextIndex[peer] = 1;');
    await page.locator('.cm-lintRange-error').first().hover();
    await textsOf(page, '.cm-diagnostic').toEqual([expect.stringMatching(/on line 3 should be closed after line 4/)]);
    expect(problems).toEqual([]);
  });

  test('an excerpt is shown at once, and one key away from the whole path', async () => {
    const { page, problems } = await openSitePage(server, '', await profileWithoutTypes('never'));
    const partOf = (number: number, lines: readonly number[], claim?: 'none') =>
      pathView(
        {
          number,
          functions: ['onTimer'],
          ...(number === 2 && { isDeciding: true }),
          lines: lines.map((line) => ({ line, lastLine: line, depth: 0, text: '', notes: [`<b>${line}</b>`] })),
        },
        { ...(claim && { claim }), hasNumberedCalls: true },
      );
    const parts = [partOf(1, [153], 'none'), partOf(2, [150, 152], 'none')];
    const notes = ['← In call 2, onTimer: <b>150</b>', '← <b>152</b>', '← <b>153</b>'];
    await call(page, 'editor.setSource', 'step();\n'.repeat(200));
    await call(page, 'editor.showExcerpt', { parts, wholePath: partOf(2, [149, 150, 152]) });
    await textsOf(page, '.cm-excerpt-line .cm-path-note').toEqual(notes);
    expect(await page.locator('.cm-path-skipped, .cm-suspect-line').count()).toBe(0);
    for (const colorScheme of ['light', 'dark'] as const) {
      await page.emulateMedia({ colorScheme });
      expect([colorScheme, await accessibilityProblems(page)]).toEqual([colorScheme, []]);
    }

    await page.getByRole('button', { name: 'Whole path' }).press('Enter');
    await textsOf(page, '.cm-path-note').toEqual([149, 150, 152].map((line) => `← <b>${line}</b>`));
    await textsOf(page, '.cm-excerpt-line').toEqual([]);
    await page.keyboard.press('Enter');
    await textsOf(page, '.cm-excerpt-line .cm-path-note').toEqual(notes);
    await page.locator('.cm-content').press('Space');
    await textsOf(page, '.cm-path-title, .cm-path-note, .cm-excerpt-line').toEqual([]);
    expect(problems).toEqual([]);
  });

  test("a whole path shows one call at a time, first the excerpt's", async () => {
    const { page, problems } = await openSitePage(server, '', await profileWithoutTypes('never'));
    const pathOf = (...rows: readonly (readonly [line: number, lastLine: number, note: string])[]) =>
      pathView({
        functions: ['make'],
        isDeciding: true,
        lines: rows.map(([line, lastLine, note]) => ({ line, lastLine, depth: 0, text: '', notes: [note] })),
      });
    const wholePath = pathOf([1, 1, 'n = 0'], [2, 2, 'returns'], [1, 1, 'n = 4'], [3, 5, 'returns {term: 0}']);
    await call(
      page,
      'editor.setSource',
      'function make(n) {\n  if (!n) return;\n  return {\n    term: at(n),\n  };\n}',
    );
    await call(page, 'editor.showExcerpt', { parts: [pathOf([3, 5, 'returns {term: 0}'])], wholePath });
    await page.getByRole('button', { name: 'Whole path' }).click();
    await textsOf(page, '.cm-path-note').toEqual(['← n = 4', '← returns {term: 0}']);
    await page.getByLabel('Part of the path').selectOption('make, call 1 of 2');
    await textsOf(page, '.cm-path-note').toEqual(['← n = 0', '← returns']);
    expect(await accessibilityProblems(page)).toEqual([]);
    expect(problems).toEqual([]);
  });

  test('the editor works by keyboard before TypeScript loads', async () => {
    const { page, problems } = await openSitePage(server, '', await profileWithoutTypes('never'));
    await call(page, 'editor.setSource', HANDLER);
    await call(page, 'editor.markLines', [{ line: 3, message: '<b>Suspect</b>' }]);
    await call(page, 'editor.goToLine', 2);
    await page.keyboard.press('Control+Enter');
    await page.keyboard.type('\n');
    expect(await page.evaluate('calls')).toEqual(['grade', 'change']);
    await textsOf(page, '.cm-suspect-line, .cm-suspect-message').toEqual([
      '  state.commitIndex = 0;',
      '<b>Suspect</b>',
    ]);
    expect(await page.locator('.cm-suspect-mark').count()).toBe(1);
    for (const colorScheme of ['light', 'dark'] as const) {
      await page.emulateMedia({ colorScheme });
      expect([colorScheme, await accessibilityProblems(page)]).toEqual([colorScheme, []]);
    }

    await call(page, 'editor.goToLine', 4);
    await page.keyboard.press('Tab');
    await page.keyboard.press('ControlOrMeta+/');
    await textsOf(page, '.cm-suspect-line, .cm-suspect-mark').toEqual([]);
    expect(await call(page, 'editor.getSource')).toContain('\n    // state.commitIndex');

    await page.keyboard.press('Escape');
    await page.keyboard.press('Tab');
    await textsOf(page, ':focus').toEqual(['After']);
    expect(problems).toEqual([]);
  });

  test("the diagnosis is the CLI's, and survives code that TypeScript never finishes", async () => {
    const result = await gradeWithoutDiagnosis(FAULTY);
    const { root: workbook } = emptyWorkbook();
    const path = join(workbook, FILE);
    mkdirSync(join(path, '..'), { recursive: true });
    copyFileSync(join(root, FILE, '../contract.ts'), join(path, '../contract.ts'));
    writeFileSync(path, FAULTY);
    const typeErrors = new Map([[path, findTypeErrors(path)]]);
    const expected = await diagnose(result, { root: workbook, mistakes: await loadMistakes(root), typeErrors });
    expect(expected.tasks).toMatchObject([
      {
        cause: { line: 53 },
        diagnoses: [{ mistake: 'L1-KEPT-VOTE' }],
        typeErrors: [{ message: "Cannot find name 'location'." }],
      },
    ]);

    const { page } = await openSitePage(server);
    const { tasks } = await call<RunResult>(page, 'language.diagnoseRun', result, FAULTY + UNPARSEABLE);
    expect(tasks).toMatchObject([{ diagnoses: [{ mistake: 'L1-KEPT-VOTE' }] }]);
    expect(tasks[0]?.typeErrors).toBeUndefined();
    await call(page, 'editor.setSource', FAULTY);
    // On a busy machine, the first diagnoses don't wait for the new worker.
    await expect.poll(() => call(page, 'language.diagnoseRun', result, FAULTY), { timeout: 120_000 }).toEqual(expected);
  });

  test('without TypeScript, mistakes are still named, and the editor recovers', async () => {
    const result = await gradeWithoutDiagnosis(FAULTY);
    const { page } = await openSitePage(server, '', await profileWithoutTypes('error'));
    await textsOf(page, '.cm-notice').toEqual([expect.stringContaining('could not be checked')]);
    const { tasks } = await call<RunResult>(page, 'language.diagnoseRun', result, FAULTY);
    expect(tasks).toMatchObject([{ diagnoses: [{ mistake: 'L1-KEPT-VOTE' }] }]);

    await page.context().unrouteAll();
    await call(page, 'editor.setSource', 'unknownName;');
    await textsOf(page, '.cm-lintRange-error, .cm-notice').toEqual(['unknownName']);
  });
});
