import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import type { BrowserContextOptions, Page } from 'playwright-core';
import { beforeAll, describe, expect, test } from 'vitest';
import { readScores } from '../class/fake-class.ts';
import { gradeIn } from '../cli/grade-in.ts';
import { listBackups } from '../../learning/progress/backup.ts';
import { readProgress } from '../../learning/progress/progress.ts';
import { loadRecords, RECORD_NAMES } from '../../learning/study/records.ts';
import type { SiteServer } from '../../apps/web/build/site/serve-site.ts';
import { editorText } from '../site/workbench.ts';
import { writeSite } from '../../apps/web/build/site/write-site.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { hasBrowser } from '../browser.ts';
import { copyTask } from '../copy-task.ts';
import { scratchFolder } from '../scratch.ts';
import { FIRST_TASKS, openSitePage, serveTestSite } from '../site.ts';
import { emptyWorkbook } from '../workbook.ts';
import { fixtureFile, RELEASES, RELEASES_WITH_SITE, unpackFixture, type Release } from './fixtures.ts';

const repository = join(import.meta.dirname, '../../..');
const [THREE, FIVE] = ['task-03-commitment', 'task-05-election-restriction'];
const FILE = `tasks/${THREE}/commitment.ts`;

/** Returns today's workbook, and its `grade` command, which joins the printed lines. */
function newWorkbook(...moreTasks: readonly string[]) {
  const book = emptyWorkbook();
  for (const task of [...FIRST_TASKS, FIVE, ...moreTasks]) copyTask(book, task);
  const commandLine = gradeIn(book);
  const grade = async (...args: string[]): Promise<string> => {
    const { out, err } = await commandLine.grade(...args);
    return `${err} ${out}`.replaceAll(/\s+/g, ' ');
  };
  return { ...commandLine, root: book.root, grade };
}

function filesIn(zip: Uint8Array): Record<string, string> {
  return Object.fromEntries(Object.entries(unzipSync(zip)).map(([path, bytes]) => [path, strFromU8(bytes)]));
}

/** Returns the code, versions and records in a download. */
function workIn(zip: Uint8Array) {
  const files = filesIn(zip);
  const { backups } = JSON.parse(files['.grade/site.json'] ?? '') as { backups: object };
  return {
    code: Object.fromEntries(Object.entries(files).filter(([path]) => path.endsWith('.ts'))),
    backups,
    records: RECORD_NAMES.map((name) => loadRecords(name, files[`.grade/${name}.json`] ?? '')),
  };
}

describe.each(RELEASES)('release %s', (release) => {
  const [last, best] = release === '0.1.0' ? [10, 18] : [8, 16];

  test('the commands show the points, results, hints, reviews and backups of a workbook', async () => {
    const { root, grade } = newWorkbook();
    unpackFixture(release, 'workbook', root);
    expect(await grade()).toContain(`Commitment ${last} of 20 (best ${best}`);
    await grade('report', '3', '5', '--html', 'report.html');
    expect(readFileSync(join(root, 'report.html'), 'utf8')).toContain('sorted as strings');
    // Two hints were taken already.
    expect(await grade('hint', '3')).toMatch(/task-03 Commitment: (?:hint 3|the walkthrough|the last hint)/);
    expect(await grade('interview', '3', '--list')).toMatch(/5 questions:.* 2 new/);
    expect(readFileSync(join(root, FILE))).toEqual(fixtureFile(release, 'workbook', FILE));
    const replaced = release === '2.0.0' ? '2' : '1';
    await grade('restore', '3', '--backup', replaced);
    const backup = fixtureFile(release, 'workbook', `.grade/backup/${THREE}/${replaced}-commitment.ts`);
    expect(readFileSync(join(root, FILE))).toEqual(backup);
  });

  test('the work in a hand-out is imported', async () => {
    const { root, grade } = newWorkbook();
    const handout = unpackFixture(release, 'hand-out');
    await grade('import', handout);
    expect(readFileSync(join(root, FILE))).toEqual(fixtureFile(release, 'hand-out', FILE));
    expect((await readProgress(root))[THREE]?.last).toBe(release === '0.1.0' ? 7 : 5);
  });

  // For 0.1.0, this takes over a minute on a busy machine.
  test("setting one mark in a class keeps the others' results", { timeout: 600_000 }, async () => {
    const { grade } = newWorkbook();
    const folder = unpackFixture(release, 'class');
    const out = join(folder, 'results');
    const mark = ['--only', 'ada', '--mark', '39', '--reason', 'Agreed.'];
    await grade('class', join(folder, 'submissions'), '--out', out, ...mark, '--unsafe');
    const rows = Object.fromEntries(readScores(out).map((row) => [row['submission'] ?? '', row]));
    expect(rows).toMatchObject({
      ada: { points: '39' },
      ben: { points: release === '0.1.0' ? '30' : '35' },
      cem: { 'raw points': release === '0.1.0' ? '38' : '36' },
    });
    expect(readFileSync(join(out, 'students/ben/report.html'), 'utf8')).toContain(
      release === '0.1.0' ? 'where 10 comes before 9' : 'Explained both bugs in the oral exam.',
    );
  });
});

describe.each(RELEASES_WITH_SITE)('release %s', (release) => {
  test('the commands open fuzz failures, puzzles, saved runs and a store', async () => {
    const { root, grade, start, finish } = newWorkbook('task-10-linearizable-kv');
    unpackFixture(release, 'workbook', root);
    expect(await grade('hint', '3', '--fuzz')).toContain('task-03 Commitment: hint 1');
    expect(await grade('play', '5', '--list')).toContain('two-leaders par 11, solved in 11');
    const runs = unpackFixture(release, 'runs');
    const replayed = await grade('replay', '5', '--schedule', join(runs, 'election.json'));
    expect(replayed).toMatch(/as it was played.*S2 restarts/);
    expect(replayed).not.toContain('skipped');
    expect(await grade('replay', '5', '--schedule', join(runs, 'two-leaders.json'))).toContain('you took 11');
    const args = ['cluster', '10', '--interactive', '--data', unpackFixture(release, 'store')];
    expect((await finish(start(args, root, 'get city\nget count\n'))).out).toMatch(/city = "Zürich"[^]*count = 42/);
  });

  test('a download is imported with its code, versions and records', async () => {
    const { root, grade } = newWorkbook();
    const zip = join(unpackFixture(release, 'site'), 'download.zip');
    await grade('import', zip);
    const { code, records } = workIn(readFileSync(zip));
    const backups = await Promise.all([THREE, FIVE].map((task) => listBackups(root, task)));
    const kept = backups.flat().map(({ path }) => readFileSync(path, 'utf8'));
    for (const [path, text] of Object.entries(code))
      expect(path.startsWith('tasks/') ? [readFileSync(join(root, path), 'utf8')] : kept).toContain(text);
    const imported = RECORD_NAMES.map((name) =>
      loadRecords(name, readFileSync(join(root, `.grade/${name}.json`), 'utf8')),
    );
    expect(imported.slice(1)).toEqual(records.slice(1));
    expect(await readProgress(root)).toMatchObject({ [THREE]: { last: 8, best: 16 }, [FIVE]: { last: 13 } });
  });
});

describe.runIf(hasBrowser())('the site, built over that of release 1.4.0', () => {
  const folder = scratchFolder();
  const list = fixtureFile('1.4.0', 'site', '.site-files');
  const paths = list.toString().trim().split('\n');
  let site: SiteServer;

  beforeAll(async () => {
    writeFileSync(join(folder, '.site-files'), list);
    for (const path of paths) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), '');
    }
    const tasks = (await discover(repository)).tasks.filter(({ id }) => [...FIRST_TASKS, FIVE].includes(id));
    await writeSite({ root: repository, workbook: repository, tasks, hasSolutions: true }, folder);
    site = await serveTestSite(folder);
  });

  function profileOf(release: Release): BrowserContextOptions {
    const stored = JSON.parse(fixtureFile(release, 'site', 'browser.json').toString()) as { localStorage: [] };
    return { storageState: { cookies: [], origins: [{ origin: new URL(site.url).origin, ...stored }] } };
  }

  async function download(page: Page): Promise<Buffer> {
    const button = page.getByRole('button', { name: 'Download your work' }).last();
    const [saved] = await Promise.all([page.waitForEvent('download'), button.click()]);
    return readFileSync(await saved.path());
  }

  test('has none of the earlier assets', () => {
    const assets = paths.filter((path) => path.startsWith('assets/'));
    expect(assets).not.toEqual([]);
    expect(assets.filter((path) => existsSync(join(folder, path)))).toEqual([]);
  });

  test.each(RELEASES_WITH_SITE)("shows a browser's work from release %s, and downloads all of it", async (release) => {
    const original = fixtureFile(release, 'site', 'download.zip');
    const { page, problems } = await openSitePage(site, 'work/', profileOf(release));
    expect(workIn(await download(page))).toEqual(workIn(original));

    await page.goto(`${site.url}tasks/${THREE}/`);
    expect(await editorText(page)).toBe(filesIn(original)[FILE]);
    await page.getByRole('tab', { name: 'Result' }).click();
    await expect.poll(() => page.locator('.result').textContent()).toMatch(/8 of 20 points[^]*Hint/);
    await page.getByRole('button', { name: 'Hint', exact: true }).first().click();
    await expect.poll(() => page.locator('.hints').textContent()).toContain('the fix');
    expect(problems).toEqual([]);
  });

  test.each(RELEASES_WITH_SITE)('imports a download of release %s', async (release) => {
    const buffer = fixtureFile(release, 'site', 'download.zip');
    const { page, problems } = await openSitePage(site, 'work/');
    await page.locator('input[type=file]').setInputFiles({ name: 'work.zip', mimeType: '', buffer });
    const { code, backups, records } = workIn(buffer);
    await expect.poll(async () => workIn(await download(page)).code).toEqual(code);
    const imported = workIn(await download(page));
    expect([imported.backups, ...imported.records.slice(1)]).toEqual([backups, ...records.slice(1)]);
    expect(imported.records[0]).toMatchObject({ [THREE]: { last: 8, best: 16 }, [FIVE]: { last: 13 } });
    expect(problems).toEqual([]);
  });
});
