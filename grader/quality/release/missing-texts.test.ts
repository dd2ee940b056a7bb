import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { currentStarterOf, readReleasedStarters, RELEASED_STARTERS_PATH } from '../../testing/released-starters.ts';
import { scratchFolder } from '../../testing/scratch.ts';
import { discover } from '../../workbook/discover.ts';
import { releasedDesignsPath, releasedVersionsOf, storeReleasedDesigns } from '../../workbook/released-designs.ts';
import { addReleasedTexts, readReleasedTexts } from '../../workbook/released-texts.ts';
import { requireReleasedTexts, storeMissingTexts } from './missing-texts.ts';

const workbook = join(import.meta.dirname, '../../..');
const PATH = 'solutions/task-41-f/f.ts';
const STORED = releasedDesignsPath('task-41-f');
const OLD = 'old\n';
const RELEASED = 'released §\n';
/** In the format of version 1.0.0. */
const OLD_ENTRY = '  - release: 1.0.0\n    text: |\n      old\n';

function write(root: string, path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

function addToGit(root: string): void {
  execFileSync('git', ['init', '--quiet'], { cwd: root });
  execFileSync('git', ['add', '.'], { cwd: root });
}

const versionsIn = (root: string) => releasedVersionsOf(root, join(root, PATH));
const release = (root: string, version: string) =>
  storeReleasedDesigns(root, version, new Map([[PATH, RELEASED]]), { digestsOnly: true });

async function releasedWorkbook(): Promise<string> {
  const root = scratchFolder();
  write(root, STORED, `${PATH}:\n${OLD_ENTRY}`);
  write(root, PATH, RELEASED);
  await release(root, '1.1.0');
  return root;
}

test('every released text of this workbook is current or stored', async () => {
  await requireReleasedTexts(workbook, (await discover(workbook)).tasks);
});

test('opens a file of version 1.0.0', async () => {
  const root = scratchFolder();
  write(root, STORED, `${PATH}:\n${OLD_ENTRY}`);
  expect(await versionsIn(root)).toEqual([OLD]);
});

test('releases add only a digest, and only once', async () => {
  const root = await releasedWorkbook();
  expect(await release(root, '1.2.0')).toBe(0);
  expect(readFileSync(join(root, STORED), 'utf8')).toBe(
    `${PATH}:\n  - release: 1.1.0\n    textDigest: db4a1c0fcdfcff8785d7d11cd10bcbe8d1d5a871\n${OLD_ENTRY}`,
  );
});

test('reads a current text without history, also in a checkout with CRLF', async () => {
  const root = await releasedWorkbook();
  for (const path of [PATH, STORED]) write(root, path, readFileSync(join(root, path), 'utf8').replaceAll('\n', '\r\n'));
  expect(await versionsIn(root)).toEqual([RELEASED, OLD]);
});

test.each([
  ['edited', (file: string) => writeFileSync(file, 'ours')],
  ['removed', (file: string) => rmSync(file)],
])('reads, reports and stores the text of a solution that was %s', async (_, change) => {
  const root = await releasedWorkbook();
  addToGit(root);
  change(join(root, PATH));
  expect(await versionsIn(root)).toEqual([RELEASED, OLD]);
  await expect(requireReleasedTexts(root, [])).rejects.toThrow(/f\.ts \(1\.1\.0\)\n.*npm run store-released$/);
  expect(await storeMissingTexts(root, [])).toBe(1);
  expect(readReleasedTexts(root, STORED)[PATH]?.map(({ text }) => text)).toEqual([RELEASED, OLD]);
});

test('an edit without history leaves the other texts readable', async () => {
  const root = await releasedWorkbook();
  write(root, PATH, 'ours');
  expect(await versionsIn(root)).toEqual([OLD]);
  await expect(storeMissingTexts(root, [])).rejects.toThrow(/f\.ts \(1\.1\.0\)\n.*git fetch --unshallow$/);
});

test('a text that a course stores keeps its release and its place', async () => {
  const root = await releasedWorkbook();
  for (const text of ['ours', RELEASED]) await storeReleasedDesigns(root, 'autumn', new Map([[PATH, text]]));
  expect(readReleasedTexts(root, STORED)[PATH]).toEqual([
    { release: 'autumn', text: 'ours' },
    { release: '1.1.0', text: RELEASED },
    { release: '1.0.0', text: OLD },
  ]);
});

test('a starter goes missing when its task changes, but not when a learner edits the file', async () => {
  const root = scratchFolder();
  const id = 'task-03-commitment';
  for (const path of [`tasks/${id}`, `solutions/${id}`])
    cpSync(join(workbook, path), join(root, path), { recursive: true });
  const { tasks } = await discover(root);
  const starter = (await currentStarterOf(root, tasks, id)) ?? '';
  write(root, `tasks/${id}/commitment.ts`, starter);
  await addReleasedTexts(root, RELEASED_STARTERS_PATH, '1.1.0', [[id, starter]], { digestsOnly: true });
  addToGit(root);
  write(root, `tasks/${id}/commitment.ts`, 'mine');
  await requireReleasedTexts(root, tasks);

  const renamed = tasks.map((task) => ({ ...task, manifest: { ...task.manifest, title: 'Another title' } }));
  await expect(requireReleasedTexts(root, renamed)).rejects.toThrow(`the starter of ${id} (1.1.0)`);
  await storeMissingTexts(root, renamed);
  expect(await readReleasedStarters(root, renamed)).toEqual({ [id]: [starter] });
});
