import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { buildArchive } from '../../../../teaching/handout/build-archive.ts';
import { changeRunAsset, CODE_CHANGES_ASSET, puzzlesAsset } from '../../site/play/play-data.ts';
import { ARCHIVE_PATH, packArchive, type WorkbookArchive } from '../../../../grading/workbook/archive.ts';
import type { CodeChange } from '../../../../grading/workbook/code-change.ts';
import { discover } from '../../../../grading/workbook/discover.ts';
import { loadCodeChanges } from '../../../../grading/workbook/load-code-changes.ts';
import { toLearnerPuzzle, type Puzzle } from '../../../../grading/workbook/puzzle.ts';
import { codeChangeAssets, playAssets } from './play-assets.ts';

const root = join(import.meta.dirname, '../../../../..');
const task = 'task-03-commitment';
const tasks = (await discover(root)).tasks.filter(({ id }) => id === task);

const unpack = (asset: string | Uint8Array | undefined): unknown => JSON.parse(inflateRawSync(asset ?? '').toString());

function handoutWith(archive: Partial<WorkbookArchive>): string {
  const folder = mkdtempSync(join(tmpdir(), 'hand-out-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'solutions'));
  writeFileSync(join(folder, ARCHIVE_PATH), packArchive({ code: {}, starters: {}, open: [], ...archive }));
  return folder;
}

test.for([true, false])('a site and a hand-out have diffs only with solutions (%s)', async (hasSolutions) => {
  const files = await playAssets({ root, workbook: root, tasks, hasSolutions });
  const archive = await buildArchive(root, tasks, { solutions: hasSolutions, publicOnly: true });
  const changes = unpack(files[CODE_CHANGES_ASSET]) as readonly CodeChange[];
  const puzzles = unpack(files[puzzlesAsset(task)]) as readonly Puzzle[];

  for (const list of [changes, puzzles, archive.puzzles ?? [], archive.codeChanges ?? []])
    expect([...new Set(list.map((one) => `${one.task} ${'diff' in one}`))]).toEqual([`${task} ${hasSolutions}`]);
  expect(await loadCodeChanges(handoutWith(archive), [task])).toEqual(changes);
  for (const { name, events } of changes) expect(changeRunAsset(name) in files).toBe(events.length > 0);
  for (const puzzle of puzzles)
    expect(toLearnerPuzzle(puzzle, { isTaskSolved: false, allowsReveal: false })).not.toHaveProperty('diff');
});

test('the site of a hand-out from another version has only the changes whose runs are known', async () => {
  const [first, ...others] = await loadCodeChanges(root, [task]);
  const changesOf = async (archive: Partial<WorkbookArchive>) => {
    const files = await codeChangeAssets({ root, workbook: handoutWith(archive), tasks, hasSolutions: true });
    return unpack(files[CODE_CHANGES_ASSET]);
  };
  expect(await changesOf({})).toEqual([]);
  const outdated = { ...(first as CodeChange), events: ['Another run.'] };
  expect(await changesOf({ codeChanges: [outdated, ...others] })).toEqual(others);
});
