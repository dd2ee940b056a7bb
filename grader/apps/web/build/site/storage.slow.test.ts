import { cpSync, readdirSync, readFileSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import type { BrowserContext, Page } from 'playwright-core';
import { beforeAll, describe, expect, test } from 'vitest';
import { gradeIn } from '../../../../testing/cli/grade-in.ts';
import { digestOf } from '../../../../harness/trace/trace.ts';
import { formatTaskRecords } from '../../../../learning/progress/task-records.ts';
import { sandboxForTests } from '../../../../testing/isolate/sandbox-for-tests.ts';
import { accessibilityProblems, hasBrowser, killBrowser, openProfileOnDisk } from '../../../../testing/browser.ts';
import { scratchFolder } from '../../../../testing/scratch.ts';
import { buildTestSite, FIRST_TASKS, newProfile, openSitePage, serveTestSite } from '../../../../testing/site.ts';
import { copyTask, SHORT_TESTS } from '../../../../testing/copy-task.ts';
import { emptyWorkbook } from '../../../../testing/workbook.ts';
import type { Book } from '../../site/book.ts';
import type { SiteServer } from './serve-site.ts';
import { editorText, waitForResult, write } from '../../../../testing/site/workbench.ts';

const [TASK, OTHER] = ['task-03-commitment', 'task-01-log-replication'];
const [PAGE, FILE] = [`tasks/${TASK}/`, `tasks/${TASK}/commitment.ts`];
const CODE = 'export const quorumOf = (servers: number): number => Math.floor(servers / 2) + 1;';
const PREFIX = 'the-consensus /one/';

/** It has the same site under `one/` and `two/`. */
const hostFolder = scratchFolder();
let siteFolder: string;
let host: SiteServer;

async function open(path: string, profile?: BrowserContext): Promise<Page> {
  const { page } = await openSitePage(host, path, profile);
  await page.locator(path.endsWith('work/') ? '.work-list > div > *' : '.cm-content').waitFor();
  return page;
}

const alertText = async (page: Page) => (await page.getByRole('alert').allInnerTexts()).join('');
const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).last().click();
const saveStatus = (page: Page) => page.locator('.save-status').innerText();

async function grade(page: Page): Promise<void> {
  await page.keyboard.press('Control+Enter');
  await click(page, 'Versions');
  await page
    .getByText(/\d+\/\d+ points/)
    .and(page.locator('.version-score'))
    .first()
    .waitFor();
  await page.keyboard.press('Escape');
}

async function download(page: Page): Promise<{ path: string; files: Record<string, string> }> {
  const [saved] = await Promise.all([page.waitForEvent('download'), click(page, 'Download your work')]);
  const path = join(scratchFolder(), saved.suggestedFilename());
  await saved.saveAs(path);
  const entries = Object.entries(unzipSync(readFileSync(path)));
  return { path, files: Object.fromEntries(entries.map(([name, bytes]) => [name, strFromU8(bytes)])) };
}

function backupsIn(files: Record<string, string>): string[] {
  return Object.entries(files).flatMap(([name, text]) => (name.startsWith('.grade/backup/') ? text : []));
}

function importFile(page: Page, name: string, bytes: Uint8Array): Promise<void> {
  return page.locator('input[type=file]').setInputFiles({ name, mimeType: '', buffer: Buffer.from(bytes) });
}

/** Tries to reload the page, and stays if the browser asks. */
async function asksBeforeLeaving(page: Page): Promise<boolean> {
  const asked = page.waitForEvent('dialog').then((dialog) => dialog.dismiss().then(() => true));
  const answer = Promise.race([asked, page.waitForEvent('load').then(() => false)]);
  await page.evaluate('setTimeout(() => location.reload())');
  return answer;
}

/** Opens a profile whose `localStorage` has these values of the site `one/`. */
function profileWith(values: Record<string, string>): Promise<BrowserContext> {
  const localStorage = Object.entries(values).map(([key, value]) => ({ name: `${PREFIX} ${key}`, value }));
  return newProfile({ storageState: { cookies: [], origins: [{ origin: new URL(host.url).origin, localStorage }] } });
}

describe.runIf(hasBrowser())('work in the browser', () => {
  beforeAll(async () => {
    siteFolder = await buildTestSite({ tasks: FIRST_TASKS });
    for (const name of ['one', 'two']) symlinkSync(siteFolder, join(hostFolder, name), 'junction');
    host = await serveTestSite(hostFolder, '/');
  });

  test('survives an immediate reload or close, and stays apart from another site on the host', async () => {
    const page = await open(`one/${PAGE}`);
    await write(page, '// firs');
    await page.keyboard.press('t');
    await page.reload();
    expect(await editorText(page)).toBe('// first');
    await write(page, '// secon');
    await expect.poll(() => saveStatus(page)).toBe('Saved in this browser');
    await page.keyboard.press('d');
    await page.close();
    const neighbour = await open(`two/${PAGE}`, page.context());
    expect(await editorText(neighbour)).not.toContain('// second');
    await write(neighbour, '// neighbour');
    await click(neighbour, 'Reset');
    expect(await editorText(await open(`one/${PAGE}`, page.context()))).toBe('// second');
    expect(backupsIn((await download(await open('one/work/', page.context()))).files)).toEqual([]);
  });

  test('survives a killed browser once it is shown as saved', async () => {
    const folder = scratchFolder();
    const page = await open(`one/${PAGE}`, await openProfileOnDisk(folder));
    await write(page, CODE);
    await write(page, '// last');
    await expect.poll(() => saveStatus(page)).toBe('Saved in this browser');
    await killBrowser(page.context());
    const { files } = await download(await open('one/work/', await openProfileOnDisk(folder)));
    expect([files[FILE], backupsIn(files)]).toEqual(['// last', [CODE]]);
  });

  test.each([
    ['with', '', 'Saved in this browser'],
    ['without', 'delete self.indexedDB', 'Not safe from a crash'],
  ])('keeps the text before a large deletion through an immediate reload, %s a database', async (_, script, status) => {
    const profile = await newProfile();
    await profile.addInitScript(script);
    const page = await open(`one/${PAGE}`, profile);
    await write(page, CODE);
    await page.keyboard.press('Control+a');
    await page.keyboard.press('x');
    await page.reload();
    expect(await editorText(page)).toBe('x');
    await expect.poll(() => saveStatus(page)).toBe(status);
    await click(page, 'Versions');
    await page.locator('.history-panel summary', { hasText: 'Before a large deletion' }).click();
    await click(page, 'Restore this version');
    expect(await editorText(page)).toBe(CODE);
  });

  test('reports a crash during a grading, but not a grading in another tab, a reload or a close', async () => {
    const profile = await newProfile();
    const markers = (page: Page) =>
      page.evaluate(`Object.keys(localStorage).filter((key) => key.includes(' grading '))`);
    // The compiler never loads, so a grading never ends.
    await profile.route('**/*.wasm', () => {});
    const startGrading = async (page: Page): Promise<void> => {
      await click(page, 'Grade');
      await expect.poll(() => markers(page)).toHaveLength(1);
    };
    const first = await open(`one/${PAGE}`, profile);
    await startGrading(first);
    await first.reload();
    expect(await markers(first)).toEqual([]);
    await startGrading(first);
    const second = await open(`one/${PAGE}`, profile);
    await write(second, CODE);
    await expect.poll(() => saveStatus(second)).toBe('Saved in this browser');
    expect(await markers(second)).toHaveLength(1);
    await first.close();
    await expect.poll(() => markers(second)).toEqual([]);
    await waitForResult(second, 'idle');

    await startGrading(second);
    const session = await profile.newCDPSession(second);
    void session.send('Page.crash').catch(() => {});
    await second.waitForEvent('crash');
    const third = await open(`one/${PAGE}`, profile);
    await third.locator('.result .notice', { hasText: 'runs out of memory' }).waitFor();
    expect([await editorText(third), await markers(third)]).toEqual([CODE, []]);
  });

  test('keeps each graded text once, and the text before a reset or restore', async () => {
    const page = await open(`one/${PAGE}`);
    await write(page, '// <b>graded</b>');
    await grade(page);
    await grade(page);
    await write(page, '// before the reset');
    await page.evaluate(`document.querySelector('[data-command=reset]').click(); setTimeout(() => location.reload())`);
    await page.waitForEvent('load');
    expect(await editorText(page)).not.toContain('before the reset');
    await write(page, '// before the restore');
    await click(page, 'Versions');
    await page.locator('.history-panel summary', { hasText: /Graded\s+0\/\d+ points/ }).click();
    await expect.poll(() => page.locator('.history-panel details[open] pre').innerText()).toBe('// <b>graded</b>');
    await click(page, 'Restore this version');
    await expect
      .poll(() => page.locator('.version-reason').allInnerTexts())
      .toEqual(['Before a restore', 'Before a reset', 'Graded']);
    expect(await accessibilityProblems(page)).toEqual([]);
    expect(await editorText(page)).toBe('// <b>graded</b>');
  });

  test('a graded version stays as it is when replaced, and is said to be in the editor only while it is', async () => {
    const page = await open(`one/${PAGE}`);
    const row = page.locator('.history-panel summary', { hasText: 'points' });
    const status = () => page.locator('.versions-status').textContent();
    await write(page, CODE);
    await grade(page);
    const graded = await row.innerHTML();
    await click(page, 'Reset');
    await click(page, 'Versions');
    await row.click();
    await click(page, 'Restore this version');
    expect(await status()).toContain('is now in the editor');
    await page.keyboard.press('Escape');
    await write(page, '// replaced');
    expect(await status()).toBe('');
    await page.reload();
    await click(page, 'Versions');
    expect(await row.innerHTML()).toBe(graded);
  });

  test('a tab follows another, and simultaneous edits keep both texts', async () => {
    const profile = await newProfile();
    await profile.addInitScript(
      `addEventListener('storage', (event) => self.isDeaf && event.stopImmediatePropagation())`,
    );
    const [first, second] = [await open(`one/${PAGE}`, profile), await open(`one/${PAGE}`, profile)];
    await write(first, '// one');
    await expect.poll(() => editorText(second)).toBe('// one');
    await write(second, '// two');
    await expect.poll(() => editorText(first)).toBe('// two');
    expect((await alertText(first)) + (await alertText(second))).toBe('');

    // The second tab types before it has heard of the first tab's edit.
    await second.evaluate('self.isDeaf = true');
    await write(first, '// overwritten');
    // Each tab has a process of its own, so two writes could otherwise arrive in either order.
    await expect.poll(() => second.evaluate('JSON.stringify(localStorage)')).toContain('// overwritten');
    await write(second, '// latest');
    await expect.poll(() => editorText(first)).toBe('// latest');
    expect(await alertText(first)).toContain('in two tabs at once');
    const { files } = await download(await open('one/work/', profile));
    expect([files[FILE], backupsIn(files)]).toEqual(['// latest', ['// overwritten']]);
  });

  test('survives a deployment that changes a starter and removes a task', async () => {
    const folder = join(hostFolder, 'changing');
    cpSync(siteFolder, folder, { recursive: true });
    const page = await open(`changing/${PAGE}`);
    await write(page, '// mine');
    await page.goto(`${host.url}changing/tasks/${OTHER}/`);
    await write(page, '// on the removed task');

    const [version = ''] = readdirSync(join(folder, 'assets'));
    renameSync(join(folder, 'assets', version), join(folder, 'assets/newer'));
    const change = (path: string, edit: (text: string) => string): void =>
      writeFileSync(join(folder, path), edit(readFileSync(join(folder, path), 'utf8')));
    for (const path of [PAGE, 'work/']) change(`${path}index.html`, (text) => text.replaceAll(version, 'newer'));
    change('assets/newer/book.json', (text) => {
      const book = JSON.parse(text) as Book;
      const tasks = book.tasks.filter(({ id }) => id === TASK).map((task) => ({ ...task, starter: '// new starter' }));
      return JSON.stringify({ ...book, tasks });
    });

    await page.goto(`${host.url}changing/${PAGE}`);
    expect(await editorText(page)).toBe('// mine');
    await click(page, 'Reset');
    expect(await editorText(page)).toBe('// new starter');
    const workPage = await open('changing/work/', page.context());
    expect(await workPage.getByRole('row', { name: OTHER }).innerText()).toContain('No longer on this site');
    const { files } = await download(workPage);
    expect([files[`tasks/${OTHER}/log-replication.ts`], backupsIn(files)]).toEqual([
      '// on the removed task',
      ['// mine'],
    ]);
  });

  test('announces full storage, and saves as soon as there is room', async () => {
    const page = await open(`one/${PAGE}`);
    await write(page, '// short');
    await page.evaluate(`for (let size = 2 ** 23, i = 0; size >= 1; i++)
      try { localStorage.setItem('filler' + i, 'x'.repeat(size)) } catch { size /= 2 }`);
    const text = `// ${'long'.repeat(20)}`;
    await write(page, text);
    await expect.poll(() => alertText(page)).toContain('storage is full');
    expect(await saveStatus(page)).toBe('Not saved');
    await grade(page);
    expect((await download(page)).files[FILE]).toBe(text);
    expect(await asksBeforeLeaving(page)).toBe(true);

    await page.evaluate(
      `for (const key of Object.keys(localStorage)) if (key.startsWith('filler')) localStorage.removeItem(key)`,
    );
    await write(page, `${text}er`);
    await expect.poll(() => alertText(page)).toBe('');
    expect(await asksBeforeLeaving(page)).toBe(false);
    expect(await editorText(page)).toBe(`${text}er`);
  });

  test('drops stored results to make room for a version', async () => {
    const profile = await newProfile();
    // The database is full for as long as it has a result.
    await profile.addInitScript(`{
      const { put, clear } = IDBObjectStore.prototype;
      IDBObjectStore.prototype.put = function (...args) {
        if (self.isFull) throw new DOMException('Full', 'QuotaExceededError');
        if (this.name === 'gradings') self.hasResult = true;
        return put.apply(this, args);
      };
      IDBObjectStore.prototype.clear = function () {
        if (this.name === 'gradings') self.isFull = self.hasResult = false;
        return clear.call(this);
      };
    }`);
    const page = await open(`one/${PAGE}`, profile);
    const waitingVersions = () => page.evaluate(`Object.keys(localStorage).filter((key) => key.includes(' version '))`);
    await write(page, '// graded');
    await grade(page);
    await expect.poll(waitingVersions).toEqual([]);
    await expect.poll(() => page.evaluate('self.hasResult')).toBe(true);
    await page.evaluate('self.isFull = true');
    await write(page, '// before the reset');
    await click(page, 'Reset');
    await expect.poll(waitingVersions).toEqual([]);
    expect(await page.evaluate('self.hasResult')).toBe(false);
    const { files } = await download(await open('one/work/', profile));
    expect(backupsIn(files)).toEqual(['// graded', '// before the reset']);
  });

  test('announces blocked storage, and grades and downloads from memory', async () => {
    const profile = await newProfile();
    await profile.addInitScript(`for (const name of ['localStorage', 'indexedDB'])
      Object.defineProperty(self, name, { get() { throw new DOMException('Access is denied.', 'SecurityError') } })`);
    const page = await open(`one/${PAGE}`, profile);
    expect(await alertText(page)).toContain('blocks storage');
    await write(page, '// graded');
    await grade(page);
    await write(page, '// typed');
    await profile.setOffline(true);
    const { files } = await download(page);
    expect([files[FILE], backupsIn(files)]).toEqual(['// typed', ['// graded']]);
    expect(files['.grade/progress.json']).toContain(TASK);
    expect(await asksBeforeLeaving(page)).toBe(true);
  });

  test('opens format 1', async () => {
    const profile = await profileWith({
      'format': '1',
      'source task-03-commitment': '{"file":"commitment.ts","text":"// current","edits":[["k3x9",7]]}',
      'version task-03-commitment 0a1b':
        '{"task":"task-03-commitment","file":"commitment.ts","text":"// waiting","reason":"reset","savedAt":"2026-01-02T10:00:00.000Z"}',
      'progress': '{"version":1,"tasks":{"task-03-commitment":{"best":9,"last":7,"here":true}}}',
      'hints': '{"version":1,"tasks":{"task-03-commitment":{"mistake":"L3-OLD-TERM","step":2}}}',
      'puzzles': '{"version":1,"tasks":{"task-03-commitment":{"figure-8":31}}}',
    });
    const { page } = await openSitePage(host, 'one/glossary/', profile);
    await page.evaluate(`new Promise((resolve) => {
      const request = indexedDB.open('the-consensus /one/', 1);
      request.onupgradeneeded = () => {
        request.result.createObjectStore('gradings');
        request.result.createObjectStore('versions').put(
          { task: 'task-03-commitment', file: 'commitment.ts', text: '// graded', reason: 'graded',
            savedAt: '2026-01-01T10:00:00.000Z', score: { points: 7, maxPoints: 20 } },
          ['task-03-commitment', '2c3d']);
      };
      request.onsuccess = () => resolve();
    })`);
    const workPage = await open('one/work/', profile);
    expect(await workPage.locator('tbody td').allInnerTexts()).toEqual([expect.stringMatching(/^7\//), '2']);
    const { files } = await download(workPage);
    expect([files[FILE], backupsIn(files)]).toEqual(['// current', ['// graded', '// waiting']]);
    expect(`${files['.grade/hints.json']}${files['.grade/puzzles.json']}`).toMatch(/L3-OLD-TERM.*figure-8/s);
    expect(await alertText(workPage)).toBe('');
  });

  test('leaves a newer format untouched', async () => {
    const page = await open(`one/${PAGE}`, await profileWith({ 'format': '2', [`source ${TASK}`]: 'newer' }));
    expect(await alertText(page)).toContain('A newer version of this site');
    await write(page, '// typed');
    await grade(page);
    expect((await download(page)).files[FILE]).toBe('// typed');
    expect(await page.evaluate('Object.values(localStorage).sort()')).toEqual(['2', 'newer']);
    expect(await page.evaluate('indexedDB.databases()')).toEqual([]);
  });

  test('keeps a damaged record', async () => {
    const damaged = '{"file":"commitment.ts","text":"// cut o';
    const page = await open(`one/${PAGE}`, await profileWith({ 'format': '1', [`source ${TASK}`]: damaged }));
    expect(await alertText(page)).toContain("can't be read");
    await write(page, '// typed');
    const { files } = await download(await open('one/work/', page.context()));
    expect([files[FILE], files['.grade/damaged/1.txt']]).toEqual(['// typed', damaged]);
  });

  test('an import shows what it would replace, and changes nothing until it is confirmed', async () => {
    const editor = await open(`one/${PAGE}`);
    await write(editor, '// mine');
    const page = await open('one/work/', editor.context());
    const zip = zipSync({ [FILE]: strToU8('// older'), [`tasks/${OTHER}/log-replication.ts`]: strToU8('// new') });
    const before = await page.evaluate('({ ...localStorage })');
    await importFile(page, 'work.zip', zip);
    expect(await page.getByRole('dialog').innerText()).toMatch(/in 1 file\?[^]*− \/\/ mine\s+\+ \/\/ older/);
    expect(await accessibilityProblems(page)).toEqual([]);
    await click(page, 'Cancel the import');
    await page.getByText('nothing was changed').waitFor();
    expect(await page.evaluate('({ ...localStorage })')).toEqual(before);

    await importFile(page, 'work.zip', zip);
    await page.getByRole('dialog').waitFor();
    await write(editor, '// meanwhile');
    await expect.poll(() => page.evaluate('Object.values(localStorage).join()')).toContain('// meanwhile');
    await click(page, 'Replace 1 file');
    await page.getByRole('dialog').getByText('// meanwhile').waitFor();
    await click(page, 'Replace 1 file');
    await page.getByText('Imported 2 files.').waitFor();
    await expect.poll(() => editorText(editor)).toBe('// older');
  });

  test('a file in Windows-1252 is imported, and its first unreadable line is named', async () => {
    const page = await open('one/work/');
    await importFile(page, 'commitment.ts', Buffer.from(`${CODE}\r\n// größer\r\n`, 'latin1'));
    await page.getByText("commitment.ts has characters that can't be read as UTF-8, first in line 2.").waitFor();
    expect((await download(page)).files[FILE]).toContain(CODE);

    await importFile(page, 'commitment.ts', strToU8(`${CODE}\n// größer\n`));
    await click(page, 'Replace 1 file');
    await page.getByText('Imported 1 file.').waitFor();
    expect(await page.getByText('UTF-8').count()).toBe(0);
    expect((await download(page)).files[FILE]).toContain('größer');
  });

  test('points, step marks and the result follow the code through imports and a restore', async () => {
    const editor = await open(`one/${PAGE}`);
    await write(editor, '// mine');
    await grade(editor);
    const page = await open('one/work/', editor.context());
    const shown = async () => ({
      row: await page.locator('tbody td').first().innerText(),
      heading: await editor.locator('.score h2').textContent(),
      hasOpenSteps: (await editor.locator('.step-marks a:not([data-status=passed])').count()) > 0,
      hasDetails: (await editor.locator('#panel-summary').count()) > 0,
    });
    const progress = formatTaskRecords({ [TASK]: { best: 20, last: 20, sourceHash: digestOf(CODE) } });
    await importFile(page, 'work.zip', zipSync({ [FILE]: strToU8(CODE), '.grade/progress.json': strToU8(progress) }));
    await click(page, 'Replace 1 file');
    const solved = { row: '20/20', heading: '20 of 20 points', hasOpenSteps: false, hasDetails: false };
    await expect.poll(shown).toEqual(solved);
    await editor.reload();
    await expect.poll(shown).toEqual(solved);

    await importFile(page, 'commitment.ts', strToU8('// never graded'));
    await click(page, 'Replace 1 file');
    await expect.poll(shown).toMatchObject({ row: 'Not graded (best 20)', hasOpenSteps: true, hasDetails: false });

    await click(editor, 'Versions');
    await editor.locator('.history-panel summary', { hasText: /\b0\/20/ }).click();
    await click(editor, 'Restore this version');
    await expect.poll(shown).toMatchObject({ row: '0/20 (best 20)', heading: '0 of 20 points', hasDetails: true });
  });

  test('refuses a bad import before anything changes, and runs no imported code', async () => {
    const editor = await open(`one/${PAGE}`);
    await write(editor, '// mine');
    const page = await open('one/work/', editor.context());
    const zipWith = (text: string) =>
      zipSync({ [FILE]: strToU8('// theirs'), [`tasks/${OTHER}/log-replication.ts`]: strToU8(text) });
    const corrupted = Buffer.from(zipWith('// other'));
    // The file's data follows its name.
    corrupted.write('!!', corrupted.indexOf('log-replication.ts') + 20);
    const before = await page.evaluate('({ ...localStorage })');
    for (const [zip, message] of [
      [zipWith('// other').subarray(0, 100), 'truncated'],
      [corrupted, 'is damaged in the zip'],
      [zipWith('x'.repeat(2_000_000)), 'larger than 1 MiB'],
      [zipWith('x'.repeat(900_000)), 'compressed too highly'],
    ] as const) {
      await importFile(page, 'work.zip', zip);
      await expect.poll(() => alertText(page)).toContain(message);
    }
    expect(await page.evaluate('({ ...localStorage })')).toEqual(before);

    const code = `new BroadcastChannel('ran').postMessage('');`;
    await page.evaluate(`(self.channel = new BroadcastChannel('ran')).onmessage = () => (self.hasRun = true)`);
    await importFile(page, 'commitment.ts', Buffer.from(`\ufeff${code}`, 'utf16le'));
    await click(page, 'Replace 1 file');
    await expect.poll(() => editorText(editor)).toBe(code);
    await editor.reload();
    expect(await editorText(editor)).toBe(code);
    expect(backupsIn((await download(page)).files)).toEqual(['// mine']);
    expect(await accessibilityProblems(page)).toEqual([]);
    expect(await page.evaluate('self.hasRun')).toBeUndefined();
  });

  test('a download is graded in a class, and goes through a workbook back into another browser', async () => {
    const book = emptyWorkbook();
    const { grade: run } = gradeIn(book);
    copyTask(book, TASK, SHORT_TESTS);
    const read = (path: string): string => readFileSync(join(book.root, path), 'utf8');
    const solution = read(`solutions/${TASK}/commitment.ts`);
    const editor = await open(`one/${PAGE}`);
    await write(editor, '// first try');
    await grade(editor);
    await write(editor, solution);
    const { path } = await download(await open('one/work/', editor.context()));

    if (await sandboxForTests(book.toolkit.host)) {
      const [submissions, results] = [scratchFolder(), scratchFolder()];
      cpSync(path, join(submissions, 'ada.zip'));
      const { code, out } = await run('class', submissions, '--out', results, '--seeds', '1');
      expect({ code, out }).toEqual({ code: 0, out: expect.not.stringMatching(/Held/) as string });
      expect(readFileSync(join(results, 'scores.csv'), 'utf8')).toMatch(/^"ada",17,17,/m);
    }

    expect(await run('import', path)).toMatchObject({ code: 0, err: '' });
    expect(read(FILE)).toBe(solution);
    const paths = ['tasks', '.grade'].flatMap((folder) =>
      readdirSync(join(book.root, folder), { recursive: true, encoding: 'utf8' })
        .filter((name) => /\.(?:ts|json|md)$/.test(name))
        .map((name) => `${folder}/${name}`),
    );
    const page = await open('one/work/');
    await importFile(
      page,
      'book.zip',
      zipSync(Object.fromEntries(paths.map((name) => [`book/${name}`, strToU8(read(name))]))),
    );
    await page.getByText('Imported 1 file and 2 versions.').waitFor();
    const { files } = await download(page);
    expect(files[FILE]).toBe(solution);
    expect(backupsIn(files)).toContain('// first try');
  });
});
