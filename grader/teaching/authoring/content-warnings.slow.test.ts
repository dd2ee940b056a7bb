import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { emptyWorkbook } from '../../testing/workbook.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { contentWarnings } from './content-warnings.ts';
import { findLeftovers } from './leftover-examples.ts';
import { scaffold } from './scaffold.ts';
import type { GradedVariant } from './variant.ts';

const book = emptyWorkbook();
await scaffold(book.root, { slug: 'leases', number: 41 });
const TASK = 'tasks/task-41-leases';
const ENTRY = `## lease

A promise that ends by itself. It needs clocks.

- Rules: MAJORITY
- Source: Gray & Cheriton 1989
- Tasks: [41](task-41-leases/README.md)
`;
book.write('tasks/glossary.md', ENTRY);

const read = (path: string): string => readFileSync(join(book.root, path), 'utf8');

/** Edits a file for the current test only. */
function edit(path: string, find: string | RegExp, replacement: string): void {
  const original = read(path);
  expect(original).toMatch(find);
  book.write(path, original.replace(find, replacement));
  onTestFinished(() => book.write(path, original));
}

async function leftovers(): Promise<Record<string, readonly number[]>> {
  const found = await findLeftovers(book.root, (await discover(book.root)).tasks);
  return Object.fromEntries(found.map(({ file, lines }) => [file.slice(TASK.length + 1), lines]));
}

async function otherWarnings(graded: readonly GradedVariant[] = []): Promise<readonly string[]> {
  const warnings = await contentWarnings(book.root, (await discover(book.root)).tasks, graded);
  return warnings.filter((warning) => !warning.includes('example text'));
}

test("the workbook's own tasks get no warning", async () => {
  const root = join(import.meta.dirname, '../../..');
  const { tasks } = await discover(root);
  expect(tasks.length).toBeGreaterThanOrEqual(25);
  expect(await contentWarnings(root, tasks, [])).toEqual([]);
});

test('finds the example in each file of a new task, and nothing else to warn of', async () => {
  expect(Object.keys(await leftovers())).toEqual([
    'README.md',
    'contract.ts',
    'hidden/unit.test.ts',
    'interview.md',
    'mistakes/l41-half.ts',
    'task.json',
  ]);
  expect(await otherWarnings()).toEqual([]);
});

test('finds one remaining sentence after rewrapping, but not the lines that a lesson keeps', async () => {
  const kept = '## The problem\n\nYou are done when `npx grade task-41` gives 20 of 20.\n';
  edit(`${TASK}/README.md`, /^[^]*$/, `${kept}\nLeases expire. Teach the rule\r\nwith an example.\n`);
  expect((await leftovers())['README.md']).toEqual([5]);
  book.write(`${TASK}/README.md`, kept);
  expect(await leftovers()).not.toHaveProperty(['README.md']);
});

test('finds the example in a copied file', async () => {
  const copy = `${TASK}/mistakes/l41-early.ts`;
  book.write(copy, read(`${TASK}/mistakes/l41-half.ts`));
  onTestFinished(() => rmSync(join(book.root, copy)));
  expect((await leftovers())['mistakes/l41-early.ts']).toContain(5);
});

test.each([
  ['## lease', '## leash', 'which has no entry'],
  [' It needs clocks.', '', 'two to six sentences'],
  ['It needs clocks.', 'Tick. '.repeat(6), 'two to six sentences'],
  ['- Source: Gray & Cheriton 1989\n', '', '- Source:'],
  ['task-41-leases/', 'task-03-commitment/', 'a link to this task'],
])('warns of a concept whose entry has %j replaced by %j', async (find, replacement, warning) => {
  edit(`${TASK}/task.json`, '"concepts": []', '"concepts": ["Lease"]');
  expect(await otherWarnings()).toEqual([]);
  edit('tasks/glossary.md', find, replacement);
  expect(await otherWarnings()).toEqual([expect.stringContaining(warning)]);
});

test.each([
  [`${TASK}/hidden/unit.test.ts`, "'MAJORITY'", "'EXPIRY'", /unit\.test\.ts:5 .*Rules: EXPIRY.*study\/rules\.ts/],
  ['tasks/glossary.md', '- Rules: MAJORITY\n', '', /Rules: MAJORITY` to an entry in tasks\/glossary\.md\.$/],
  [`${TASK}/task.json`, '"needs": []', '"needs": ["task-3"]', /`needs` lists task-3,/],
  [`${TASK}/contract.ts`, 'NodeId[])', 'NodeId[], ctx: object)', /README\.md doesn't link to tasks\/ctx\.md/],
  ['solutions/task-41-leases/leases.ts', '\n', "\nimport 'node:fs';\n", /leases\.ts:2 imports node:fs/],
  [
    'solutions/task-41-leases/leases.ts',
    '\n',
    "\nimport type { Exports } from './contract';\n",
    /:2 imports \.\/contract, .* #tasks\/task-41-leases\.$/,
  ],
  [`${TASK}/mistakes/l41-half.ts`, '\n', "\nimport 'os';\n", /l41-half\.ts:2 imports os/],
])('warns if %s has %j replaced by %j', async (path, find, replacement, warning) => {
  edit(path, find, replacement);
  expect(await otherWarnings()).toEqual([expect.stringMatching(warning)]);
});

test("warns once of a protocol's rule that mutants break", async () => {
  const graded = {
    variant: { task: { id: 'task-41-leases' } },
    result: { tests: [{ suite: 'cluster', failure: { rule: { id: 'LC' } } }] },
  } as unknown as GradedVariant;
  expect(await otherWarnings([graded, graded])).toEqual([
    expect.stringContaining(`${TASK}/hidden/cluster.test.ts cites the rule LC`),
  ]);
});
