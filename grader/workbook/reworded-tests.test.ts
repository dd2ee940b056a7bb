import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import type { ManifestTest, TaskManifest } from '../results/model.ts';
import { findTests } from '../results/test-title.ts';
import { scratchFolder } from '../testing/scratch.ts';
import { discover } from './discover.ts';
import { withoutReleasedNames } from './manifest.ts';
import { REWORDED_TESTS } from './reworded-tests.ts';
import { outcomesFile, taskFolder } from './task-folders.ts';

const TASK = 'task-03-commitment';
const RELEASED = 'never takes commitIndex back';
const CURRENT = REWORDED_TESTS[TASK]?.[RELEASED] ?? '';
const fields = { step: 1, suite: 'unit', points: 1, source: 'Raft' };

function manifestWith(example: string, ...tests: Pick<ManifestTest, 'name' | 'title'>[]): TaskManifest {
  return {
    title: 'A fixture',
    subtrack: 'Fixtures',
    difficulty: 'advanced',
    concepts: [],
    needs: [],
    file: 'one.ts',
    part: 'one',
    exports: [],
    checkpoints: true,
    steps: [{ title: 'Write', functions: [], example, hasCheckpoint: true }],
    tests: tests.map((names) => ({ ...names, ...fields })),
  };
}

/** Returns the task's loaded manifest, or why it can't be loaded. */
async function load(written: TaskManifest, { id = TASK, files = {} } = {}): Promise<TaskManifest | string | undefined> {
  const root = scratchFolder();
  for (const [path, json] of Object.entries({ [`${taskFolder(id)}/task.json`]: written, ...files })) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), JSON.stringify(json));
  }
  const { tasks, broken } = await discover(root);
  return tasks[0]?.manifest ?? broken[0]?.message;
}

const written = manifestWith(CURRENT, { name: CURRENT }, { name: 'ours' });
const loaded = manifestWith(RELEASED, { name: RELEASED, title: CURRENT }, { name: 'ours' });
const retitled = manifestWith(RELEASED, { name: RELEASED, title: 'in our words' });

test('a shipped test and its example get the released name, with the fields in the order of stored results', async () => {
  expect(JSON.stringify(await load(written))).toBe(JSON.stringify(loaded));
});

test('either name selects the test', async () => {
  const { tests } = (await load(written)) as TaskManifest;
  for (const query of [RELEASED, CURRENT]) expect(findTests(query, tests)).toEqual([loaded.tests[0]]);
});

test.each([
  ['both names', loaded],
  ["a course's title", retitled],
  ["a course's title beside the current name", manifestWith(CURRENT, { name: CURRENT, title: 'in our words' })],
  ['only the released name', manifestWith(RELEASED, { name: RELEASED })],
])('a task.json with %s stays as it is', async (_, manifest) => {
  expect(await load(manifest)).toEqual(manifest);
});

test('a copy with another id, and an added test, keep their one name', async () => {
  expect(await load(written, { id: 'task-41-copy' })).toEqual(written);
  const added = { name: CURRENT, ...fields, suite: 'ours', added: true as const };
  const expected = { ...loaded, tests: [...loaded.tests, added] };
  expect(await load(written, { files: { [`${taskFolder(TASK)}/hidden/ours.json`]: [added] } })).toEqual(expected);
  // A hand-out lists added tests in task.json.
  expect(await load({ ...written, tests: [...written.tests, added] })).toEqual(expected);
});

test('no other test can take a released name', async () => {
  expect(await load(manifestWith(CURRENT, { name: CURRENT }, { name: RELEASED }))).toContain(
    `“${RELEASED}” is an earlier name of “${CURRENT}”`,
  );
});

test.each([CURRENT, RELEASED])('finds the outcome that is recorded as “%s”', async (key) => {
  const files = { [outcomesFile(TASK)]: { [key]: { rows: 2 } } };
  for (const manifest of [written, loaded, retitled])
    expect(await load(manifest, { files })).toHaveProperty('tests.0.beforeStep', { rows: 2 });
});

test("writes a loaded manifest with one name, but keeps a course's title", () => {
  const reworded = REWORDED_TESTS[TASK] ?? {};
  expect([loaded, retitled].map((manifest) => withoutReleasedNames(manifest, reworded))).toEqual([written, retitled]);
});
