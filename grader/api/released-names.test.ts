import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { commandWords } from '../workbook/command-words.ts';
import { entryPointFiles, exportedNames, taskNames, type TaskNames } from '../quality/release/current-names.ts';
import { discover } from '../workbook/discover.ts';
import { REWORDED_TESTS } from '../workbook/reworded-tests.ts';

// released-names.yaml is not a snapshot, so that `vitest --update` can't accept a removal.

const root = join(import.meta.dirname, '../..');
const released = parse(readFileSync(join(import.meta.dirname, 'released-names.yaml'), 'utf8')) as {
  commands: string[];
  entryPoints: Record<string, string[]>;
  harnessFiles: Record<string, string[]>;
  tasks: Record<string, TaskNames>;
};
const entryPoints = entryPointFiles(root);
const harnessFiles = Object.keys(released.harnessFiles).map((file) => [file, join('grader/harness', file)] as const);
const exported = exportedNames(root, { ...entryPoints, ...Object.fromEntries(harnessFiles) });

test.each(Object.keys(entryPoints))('%s exports exactly the listed names', (name) => {
  expect(new Set(exported[name])).toEqual(new Set(released.entryPoints[name]));
});

test('the harness still exports, at the same paths, what released protocols imported', () => {
  const missing = Object.entries(released.harnessFiles).flatMap(([file, names]) =>
    names.filter((name) => !exported[file]?.includes(name)).map((name) => `${file}: ${name}`),
  );
  expect(missing).toEqual([]);
});

test('the commands are exactly the listed ones', () => {
  expect(new Set(commandWords)).toEqual(new Set(released.commands));
});

// A course may add tasks, designs and tests, so only removals and changes fail here.
const { tasks } = await discover(root);
test.each(Object.entries(released.tasks))('%s keeps its file, designs and tests', (id, listed) => {
  const task = tasks.find((one) => one.id === id);
  if (!task) throw new Error(`${id} is missing.`);
  const { file, designs } = taskNames(root, task);
  expect(file).toBe(listed.file);
  expect(listed.designs.filter((name) => !designs.includes(name))).toEqual([]);
  const names = new Set([...(listed.tests ?? []), ...Object.keys(REWORDED_TESTS[id] ?? {})]);
  const edits = [...names]
    .filter((name) => !task.manifest.tests.some((one) => one.name === name))
    .map(
      (name) =>
        `task.json has no test “${REWORDED_TESTS[id]?.[name] ?? name}”. If you have reworded it, write "${name}": "<its new name>" under ${id} in grader/workbook/reworded-tests.json, then run: npm run update -- outcomes gallery`,
    );
  expect(edits, edits.join('\n')).toEqual([]);
});

test('the reworded tests belong to released tasks', () => {
  expect(Object.keys(released.tasks)).toEqual(expect.arrayContaining(Object.keys(REWORDED_TESTS)));
});
