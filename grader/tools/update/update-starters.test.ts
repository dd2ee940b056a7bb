import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { loadStarter } from '../../teaching/authoring/starter-of.ts';
import { earlierStartersOf } from '../../testing/released-starters.ts';
import { scratchFolder } from '../../testing/scratch.ts';
import { updateAdvice } from '../../testing/update-advice.ts';
import { starterDigest } from '../../grading/workbook/released-starters.ts';
import { releasedTasks } from '../lessons/released-tasks.ts';
import { readStarterDigests, STARTER_DIGESTS_PATH, updateStarters } from './update-starters.ts';

const repository = join(import.meta.dirname, '../../..');

test('the last update generated the current starters', async () => {
  const digests = readStarterDigests(repository);
  for (const task of releasedTasks)
    expect(digests[task.id], `The starter of ${task.id} has changed. ${updateAdvice('starters')}`).toBe(
      starterDigest((await loadStarter(repository, task)) ?? ''),
    );
});

describe('after a change to the contract', () => {
  const ID = 'task-03-commitment';
  let root: string;
  let file: string;
  const read = (): string => readFileSync(file, 'utf8');

  function addToContract(sentence: string): void {
    const contract = join(root, 'tasks', ID, 'contract.ts');
    const text = readFileSync(contract, 'utf8');
    writeFileSync(contract, text.replace(/(interface Exports[^]*?\/\*\*\s+(?:\* )?)/, `$1${sentence} `));
  }

  beforeEach(async () => {
    root = scratchFolder();
    for (const folder of ['tasks', 'solutions'])
      cpSync(join(repository, folder, ID), join(root, folder, ID), { recursive: true });
    mkdirSync(dirname(join(root, STARTER_DIGESTS_PATH)), { recursive: true });
    file = releasedTasks.find(({ id }) => id === ID)?.submission.replace(repository, root) ?? expect.fail(ID);
    rmSync(file);
    addToContract('Unreleased.');
    await updateStarters(root);
    addToContract('Newest.');
  });

  test.for<[string, (starter: string) => string]>([
    ['the starter of the last update', (starter) => starter],
    ['that starter with Windows line endings', (starter) => starter.replaceAll('\n', '\r\n')],
    ['a released starter', () => earlierStartersOf(ID)[0] ?? expect.fail('No starter is stored.')],
  ])('replaces %s', async ([, textOf]) => {
    writeFileSync(file, textOf(read()));
    expect(await updateStarters(root)).toEqual([]);
    expect(read()).toContain('Newest.');
  });

  test.for<[string, (starter: string) => string]>([
    ['a starter with an added comment', (starter) => `${starter}// Sort first.\n`],
    ['an edited released starter', () => `${earlierStartersOf(ID)[0]}// Sort first.\n`],
    ['a solution', () => 'export const quorumMatch = () => 0;\n'],
    ['an emptied file', () => ''],
  ])('leaves %s in every update, and says how to overwrite it', async ([, textOf]) => {
    const text = textOf(read());
    writeFileSync(file, text);
    for (let i = 0; i < 2; i++) {
      expect(await updateStarters(root)).toEqual([expect.stringContaining(`npx grade dev starters ${ID}`)]);
      expect(read()).toBe(text);
    }
  });
});
