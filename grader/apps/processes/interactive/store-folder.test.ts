import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../../testing/scratch.ts';
import { checkSession } from './check-session.ts';
import { openStoreFolder } from './store-folder.ts';

/** A session in format 1 that stored x = 1, and was killed while it stored x = 2. */
const FORMAT_1 = String.raw`{"index":0,"ms":0,"note":"the servers start","version":1,"program":"task-10","nodes":5}
{"index":1,"ms":10,"client":"c1","node":"n1","type":"invoke","operation":{"type":"write","key":"\"x\"","value":1}}
{"index":2,"ms":20,"client":"c1","node":"n2","type":"ok","operation":{"type":"write","key":"\"x\"","value":1},"result":{"type":"write_ok"}}
{"index":3,"ms":30,"client":"c1","node":"n2","type":"invoke","operation":{"type":"write","key":"\"x\"","value":2}}
{"index":4,"ms":4`;

function folderWith(text = FORMAT_1, name = 'history.jsonl') {
  const folder = scratchFolder();
  writeFileSync(join(folder, name), text);
  return folder;
}

/** Runs a session in which a read of x returns `value`, after a write of `written`, if any. */
async function readInSession(folder: string, value: number | undefined, written?: number) {
  const { history, session, nodes, close } = openStoreFolder(folder, 'task-10');
  const earlierCount = history.operations().length;
  if (written !== undefined)
    history.end(history.invoke(`c${session}`, 'n1', { type: 'write', key: '"x"', value: written }), {
      type: 'ok',
      result: { type: 'write_ok' },
    });
  const result = value === undefined ? { type: 'error', code: 20 } : { type: 'read_ok', value };
  history.end(history.invoke(`c${session}`, 'n1', { type: 'read', key: '"x"' }), { type: 'ok', result });
  close();
  return { session, nodes, ...(await checkSession(history.operations(), earlierCount)) };
}

test.each([
  [1, 'linearizable'],
  [2, 'linearizable'],
  [undefined, 'violated'],
])('checks a read of %s against the earlier sessions', async (value, verdict) => {
  expect(await readInSession(folderWith(), value)).toMatchObject({ session: 2, nodes: 5, history: { verdict } });
});

test('does not blame a session for the wrong result of an earlier one', async () => {
  const folder = folderWith();
  expect(await readInSession(folder, undefined)).toMatchObject({ involvesEarlierSession: true });
  expect(await readInSession(folder, 1)).toMatchObject({ session: 3, resultCount: 0, skippedKeys: ['"x"'] });
});

test('checks such a key again from its next write on', async () => {
  const folder = folderWith();
  await readInSession(folder, undefined);
  expect(await readInSession(folder, 1, 5)).toMatchObject({
    history: { verdict: 'violated' },
    involvesEarlierSession: false,
  });
  // The first session's write of 2 may take effect even now.
  expect(await readInSession(folder, 2, 6)).toMatchObject({ history: { verdict: 'linearizable' }, resultCount: 2 });
  expect(await readInSession(folder, 6)).toMatchObject({ history: { verdict: 'violated' } });
});

test('refuses disks whose history was emptied', () => {
  const folder = folderWith('');
  mkdirSync(join(folder, 'n1'));
  expect(() => openStoreFolder(folder, 'task-10')).toThrow('Restore that');
});

test.each([
  ['another task', FORMAT_1.replace('task-10', 'whole-raft'), 'history.jsonl', 'written by whole-raft'],
  ['a damaged key', FORMAT_1.replace('\\"x', 'x'), 'history.jsonl', 'Line 2 of'],
  ['the reference', FORMAT_1.replace('task-10', 'task-10 --reference'), 'history.jsonl', 'by task-10 --reference'],
  ['another size', FORMAT_1.replace('"nodes":5', '"nodes":3'), 'history.jsonl', 'has 3 servers'],
  ['a later format', FORMAT_1.replace('"version":1', '"version":2'), 'history.jsonl', 'newer workbook'],
  ['a damaged line', FORMAT_1.replace('"ms":10,', '?'), 'history.jsonl', 'Line 2 of'],
  ['an automatic run', FORMAT_1.replace(/.*\n/, ''), 'history.jsonl', 'no store'],
  ['other files', 'mine', 'lock', 'no store'],
])('refuses a folder with %s, and leaves it unchanged', (_name, text, file, message) => {
  const folder = folderWith(text, file);
  expect(() => openStoreFolder(folder, 'task-10', 5)).toThrow(message);
  expect(readdirSync(folder)).toEqual([file]);
  expect(readFileSync(join(folder, file), 'utf8')).toBe(text);
});

test('is locked only while its process exists', () => {
  const folder = folderWith();
  writeFileSync(join(folder, 'lock'), String(spawnSync(process.execPath, ['--version']).pid));
  const store = openStoreFolder(folder, 'task-10');
  expect(() => openStoreFolder(folder, 'task-10')).toThrow(`Process ${process.pid} is using`);
  store.close();
  expect(readdirSync(folder)).toEqual(['history.jsonl']);
});

test("keeps the reference away from a learner's files", () => {
  expect(() => openStoreFolder(folderWith(), 'task-10 --reference')).toThrow('Leave out --reference');
});

test('removes drafts, and remembers which files changed between sessions', () => {
  const folder = scratchFolder();
  const first = openStoreFolder(folder, 'task-10');
  for (const id of ['n1', 'n2', 'n3']) {
    mkdirSync(join(folder, id));
    for (const suffix of ['', '.7-1.draft', '.copy']) writeFileSync(join(folder, id, `${id}.json${suffix}`), '1');
  }
  first.close();
  expect(readdirSync(join(folder, 'n1')).sort()).toEqual(['n1.json', 'n1.json.copy']);
  writeFileSync(join(folder, 'n2/n2.json'), '2');
  rmSync(join(folder, 'n3/n3.json'));
  for (const session of [2, 3]) {
    const store = openStoreFolder(folder, 'task-10');
    store.close();
    expect(store).toMatchObject({ session, changedFiles: ['n2/n2.json', 'n3/n3.json'] });
  }
});

test('copies the store before changed code can misread it', () => {
  const folder = scratchFolder();
  const file = 'n1/state.json';
  const runSession = (sourceHash: string): string | null => {
    const { copy, close } = openStoreFolder(folder, 'task-10', undefined, sourceHash);
    mkdirSync(join(folder, 'n1'), { recursive: true });
    writeFileSync(join(folder, file), `written by ${sourceHash}`);
    close();
    return copy;
  };
  const copy = join(folder, 'after-session-2');
  expect(['a', 'a', 'b', 'b'].map(runSession)).toEqual([null, null, copy, null]);
  expect(readFileSync(join(copy, file), 'utf8')).toBe('written by a');
  const reopened = openStoreFolder(copy, 'task-10', undefined, 'a');
  reopened.close();
  expect(reopened).toMatchObject({ session: 3, changedFiles: [], copy: null });
});
