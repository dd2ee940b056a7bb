import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadKnownSolutions } from '../../teaching/class/uploads/known-solutions.ts';
import { readReleasedSolutions, RELEASED_SOLUTIONS_PATH } from '../../teaching/class/uploads/released-solutions.ts';
import { readReleasedStarters, RELEASED_STARTERS_PATH } from '../../testing/released-starters.ts';
import { scratchFolder } from '../../testing/scratch.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { inspectSource } from '../../grading/workbook/inspect-source.ts';
import { starterDigest } from '../../grading/workbook/released-starters.ts';
import { recordSolutions, recordStarters, RELEASED_DIGESTS_PATH } from './record-release.ts';
import { nameUnreleasedChanges, requireLaterVersion, setVersion } from './set-version.ts';

const repository = join(import.meta.dirname, '../../..');

function workbookAt(version: string) {
  const root = scratchFolder();
  mkdirSync(join(root, 'grader'));
  for (const path of ['package.json', 'grader/package.json', 'package-lock.json'])
    cpSync(join(repository, path), join(root, path));
  setVersion(root, version);
  return root;
}

test('sets the version in both manifests and the lock file, and changes no other line', () => {
  const root = workbookAt('77.9.0');
  const changedLines = (path: string) => {
    const [before, after] = [repository, root].map((folder) => readFileSync(join(folder, path), 'utf8').split('\n'));
    return after?.filter((line, i) => line !== before?.[i]).map((line) => line.trim());
  };
  const line = '"version": "77.9.0",';
  expect(['package.json', 'grader/package.json', 'package-lock.json'].map(changedLines)).toEqual([
    [line],
    [line],
    [line, line, line],
  ]);
});

test('the unreleased changes get the version as their heading', () => {
  const root = scratchFolder();
  const file = join(root, 'grader/docs/CHANGELOG.md');
  mkdirSync(join(root, 'grader/docs'), { recursive: true });
  writeFileSync(file, '# Changelog\n\n## Unreleased\n\nNew.\n\n## 1.0.0\n');
  nameUnreleasedChanges(root, '1.1.0');
  expect(readFileSync(file, 'utf8')).toBe('# Changelog\n\n## 1.1.0\n\nNew.\n\n## 1.0.0\n');
});

test('accepts only a later version', () => {
  const root = workbookAt('1.9.0');
  for (const version of ['1.9.1', '1.10.0', '2.0.0']) expect(() => requireLaterVersion(root, version)).not.toThrow();
  for (const version of ['', '1.9.0', '1.8.11', '2.0', 'v2.0.0', '2.00.0', '2.0.0 3.0.0'])
    expect(() => requireLaterVersion(root, version)).toThrow('later than 1.9.0');
});

const TASK = 'task-03-commitment';

/** Returns a workbook with one task and the records of the releases so far. */
async function releasedWorkbook() {
  const root = scratchFolder();
  const records = [RELEASED_SOLUTIONS_PATH, RELEASED_STARTERS_PATH, RELEASED_DIGESTS_PATH];
  for (const path of [`tasks/${TASK}`, `solutions/${TASK}`, ...records])
    cpSync(join(repository, path), join(root, path), { recursive: true });
  const { tasks } = await discover(root);
  return { root, tasks, task: tasks[0] ?? expect.fail(`${TASK} can't be loaded.`) };
}

test('a recorded solution stays known after it is edited, and is recorded only once', async () => {
  const { root, tasks, task } = await releasedWorkbook();
  const path = `solutions/${TASK}/accepted/ours.ts`;
  const earlier = readReleasedSolutions(root);
  recordSolutions(root, tasks);
  writeFileSync(join(root, path), 'export const first = 1;');
  expect([recordSolutions(root, tasks), recordSolutions(root, tasks)]).toEqual([1, 0]);
  writeFileSync(join(root, path), 'export const second = 2;');
  const { codeHash } = inspectSource('export const first = 1; // Copied.');
  expect(await loadKnownSolutions(root, task)).toContainEqual({ name: 'ours', path, codeHash });
  for (const [known, hashes] of Object.entries(earlier))
    expect(readReleasedSolutions(root)[known]).toEqual(expect.arrayContaining([...hashes]));
});

test('a changed starter is recorded with its digest, and only once', async () => {
  const { root, tasks, task } = await releasedWorkbook();
  const earlier = readReleasedStarters(root);
  const digests = () => readFileSync(join(root, RELEASED_DIGESTS_PATH), 'utf8');
  const earlierDigests = digests();
  writeFileSync(task.submission, '// New.\r\n');
  expect([recordStarters(root, '77.0.0', tasks), recordStarters(root, '78.0.0', tasks)]).toEqual([1, 0]);
  expect(readReleasedStarters(root)).toEqual({
    ...earlier,
    [TASK]: [{ release: '77.0.0', text: '// New.\n' }, ...(earlier[TASK] ?? [])],
  });
  expect(digests()).toBe(earlierDigests.replace(`'${TASK}': [`, `$&'${starterDigest('// New.\n')}', `));
});
