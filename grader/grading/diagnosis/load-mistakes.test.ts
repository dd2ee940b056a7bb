import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../testing/scratch.ts';
import { loadCatalogue, loadMistakes } from './load-mistakes.ts';

const validFields = {
  id: `'L9-NEVER'`,
  title: `'the log is never cut'`,
  symptom: `'s'`,
  why: `'w'`,
  fix: `'f'`,
  hints: `['a question', 'the rule', 'the fix']`,
  fixes: `{ compact: 'the fix in compact' }`,
  source: `'Raft §7'`,
  affects: `['compact']`,
  signals: `[{ kind: 'test', weight: 3, says: 'seen', seen: () => true }]`,
};

function mistakeFile(fields: Readonly<Record<string, string>> = {}): string {
  const body = Object.entries({ ...validFields, ...fields }).map(([name, value]) => `${name}: ${value}`);
  return `import type { Mistake } from '#mistake';\nexport const mistake: Mistake = { ${body.join(', ')} };\n`;
}

/** Creates a workbook that contains only these mistake files. */
function workbook(files: Readonly<Record<string, string>>): string {
  const root = scratchFolder('mistakes ä #1 ');
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, 'tasks', path)), { recursive: true });
    writeFileSync(join(root, 'tasks', path), text);
  }
  return root;
}

const MISTAKE_PATH = 'task-09-snapshots/mistakes/l9-never.ts';

test('assigns each mistake to its task, and shared mistakes to none', async () => {
  const root = workbook({ [MISTAKE_PATH]: mistakeFile(), 'shared-mistakes/g-x.ts': mistakeFile({ id: `'G-X'` }) });
  const mistakes = await loadMistakes(root);
  expect(mistakes.map(({ id, task, file }) => [id, task, file])).toEqual([
    ['G-X', null, 'tasks/shared-mistakes/g-x.ts'],
    ['L9-NEVER', 'task-09-snapshots', `tasks/${MISTAKE_PATH}`],
  ]);
  expect(mistakes[0]?.hints).toHaveLength(3);
});

test('returns an empty list for a workbook without mistakes', async () => {
  expect(await loadMistakes(workbook({}))).toEqual([]);
});

test.each([
  ['an empty text', { title: `' '` }, '`title` must be a non-empty string'],
  ['a missing title', { title: 'undefined' }, '`title` must be a non-empty string'],
  ['two hints', { hints: `['a', 'b']` }, '`hints` must be three strings'],
  ['a function that is no name', { affects: `'compact'` }, '`affects` must name functions'],
  ['fixes in a list', { fixes: `['the fix']` }, '`fixes` must map function names to non-empty strings'],
  ['an empty entry in fixes', { fixes: `{ compact: ' ' }` }, '`fixes` must map function names to non-empty strings'],
  ['a fix for an unaffected function', { fixes: `{ trim: 't' }` }, '`fixes` names trim, which is not in `affects`'],
  ['an empty fix', { fix: `''` }, '`fix` must be a non-empty string'],
  ['an unknown field', { affect: `['compact']` }, 'the mistake has an unknown field `affect`. Did you mean `affects`?'],
  ['a weight above 4', { signals: `[{ kind: 'test', weight: 5, says: 's', seen: () => true }]` }, '`signals`'],
  [
    'one signal among good ones',
    {
      signals: `[{ kind: 'test', weight: 3, says: 's', seen: () => true }, { kind: 'code', weight: 1, says: 's', seen: () => true }]`,
    },
    'each of `signals` needs',
  ],
  [
    'an id that is not the name of the file',
    { id: `'L9-OTHER'` },
    'call the file tasks/task-09-snapshots/mistakes/l9-other.ts',
  ],
])('reports %s with the file name', async (_what, fields, message) => {
  const loading = loadMistakes(workbook({ [MISTAKE_PATH]: mistakeFile(fields) }));
  await expect(loading).rejects.toThrow(`tasks/${MISTAKE_PATH}: `);
  await expect(loading).rejects.toThrow(message);
});

test('a mistake needs only an id and a title', async () => {
  const file = `export const mistake = { id: 'L9-NEVER', title: 'the log is never compacted' };`;
  expect(await loadMistakes(workbook({ [MISTAKE_PATH]: file }))).toMatchObject([{ id: 'L9-NEVER' }]);
});

test('keeps the fixes, which may name any function if there is no affects', async () => {
  const source = mistakeFile({ affects: 'undefined', fixes: `{ trim: 't' }` });
  expect(await loadMistakes(workbook({ [MISTAKE_PATH]: source }))).toMatchObject([{ fixes: { trim: 't' } }]);
});

test('a file may export a checklist, alone or beside its mistake', async () => {
  const checklist = (title: string) => `export const checklist = [{ title: '${title}' }];`;
  const { mistakes, checklist: items } = await loadCatalogue(
    workbook({ [MISTAKE_PATH]: mistakeFile() + checklist('b'), 'task-08-noop/mistakes/ours.ts': checklist('a') }),
  );
  expect(mistakes.map(({ id }) => id)).toEqual(['L9-NEVER']);
  expect(items.map(({ title, task }) => [title, task])).toEqual([
    ['a', 'task-08-noop'],
    ['b', 'task-09-snapshots'],
  ]);
  await expect(loadCatalogue(workbook({ 'task-08-noop/mistakes/ours.ts': checklist('') }))).rejects.toThrow(
    /ours\.ts: item 1 of `checklist`/,
  );
});

test('reports all problems in one error', async () => {
  const root = workbook({
    [MISTAKE_PATH]: 'export const other = 1;',
    'task-08-noop/mistakes/l8-never.ts': mistakeFile({ id: `'L8-NEVER'`, fix: `''` }),
  });
  await expect(loadMistakes(root)).rejects.toThrow(
    /l8-never\.ts: `fix`[^]*l9-never\.ts: export the mistake as `mistake`/,
  );
});

test('rejects duplicate ids', async () => {
  const root = workbook({ [MISTAKE_PATH]: mistakeFile(), 'task-10-kv/mistakes/l9-never.ts': mistakeFile() });
  await expect(loadMistakes(root)).rejects.toThrow(`tasks/${MISTAKE_PATH} has the id L9-NEVER as well`);
});

test('reports the location of a syntax error or an unresolved import', async () => {
  await expect(loadMistakes(workbook({ [MISTAKE_PATH]: 'export const mistake = {' }))).rejects.toThrow(
    `tasks/${MISTAKE_PATH}:1:25 does not compile`,
  );
  const importing = `import { x } from './x.ts';\n${mistakeFile()}\nconsole.log(x);`;
  await expect(loadMistakes(workbook({ [MISTAKE_PATH]: importing }))).rejects.toThrow(
    /l9-never\.ts:1:19 does not compile[^]*may import only types from #mistake/,
  );
});
