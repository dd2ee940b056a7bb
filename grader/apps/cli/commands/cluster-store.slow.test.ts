import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { firstStarterOf } from '../../../testing/released-starters.ts';
import { gradeIn } from '../../../testing/cli/grade-in.ts';
import { storeWorkbook } from '../../../testing/cli/store-workbook.ts';

const solved = storeWorkbook();
const unwritten = storeWorkbook(() => firstStarterOf('task-10-linearizable-kv'));
const releasedFiles = parse(
  readFileSync(new URL('../../../testing/cli/released-store.yaml', import.meta.url), 'utf8'),
) as Record<string, string>;

function useStore(book: typeof solved, folder: string, commands: readonly string[], ...args: string[]) {
  const { start, finish } = gradeIn(book);
  return finish(start(['cluster', '10', '--interactive', '--data', folder, ...args], book.root, commands.join('\n')));
}

function writeReleasedStore(folder: string, edit = (text: string, _name: string) => text): void {
  for (const [name, text] of Object.entries(releasedFiles)) solved.write(join(folder, name), edit(text, name));
}

test('an unwritten task is refused, and runs with --reference', async () => {
  const refused = await useStore(unwritten, 'first', []);
  expect(refused.err.replaceAll(/\s+/g, ' ')).toMatch(/onRequest and toReply .* task-10 --interactive --reference/);
  expect(refused.code).toBe(2);
  expect(existsSync(join(unwritten.root, 'first'))).toBe(false);
  const { code, out } = await useStore(unwritten, 'first', ['put x 1', 'log'], '--reference');
  expect(out).toMatch(/Stored x = 1[^]*(\d: term \d+, put x 1|replaced by a snapshot)[^]*To come back: .*--reference/);
  expect(code).toBe(0);
});

test('a released store opens with all its values, and keeps them', async () => {
  writeReleasedStore('old');
  const values = [
    ['key1', '"new"'],
    ...[2, 3, 4, 5, 6, 7].map((i) => [`key${i}`, `"value${i}"`]),
    ['1', '2'],
    ['j', `'{"a":1}'`],
    ['x', '5'],
  ];
  const reads = values.map(([key]) => `get ${key}`);
  const { code, out } = await useStore(solved, 'old', ['keys', ...reads, 'put x 5', 'kill all', 'restart', ...reads]);
  expect(out).toContain('\n1, j, key1, key2, key3, key4, key5, key6, key7\n');
  expect([...out.matchAll(/^(\w+) = (\S+)/gm)].map((match) => match.slice(1))).toEqual([
    ...values.slice(0, -1),
    ...values,
  ]);
  expect(out).not.toContain('changed or removed');
  expect(readdirSync(join(solved.root, 'old/n2'))).toEqual(['n2.json']);
  expect(code).toBe(0);
});

test('a released store beyond the limits can be read, but not enlarged', async () => {
  const large = 'v'.repeat(1_100_000);
  writeReleasedStore('large', (text) => text.replaceAll('value2', large));
  const { code, out } = await useStore(solved, 'large', [
    'get key2',
    `put x ${large}`,
    'put x 1',
    'put key2 0',
    'put x 2',
  ]);
  expect(out.replaceAll(large, 'LARGE')).toMatch(
    /key2 = "LARGE"[^]*has 1,100,000 characters[^]*store is full[^]*Stored x = 2[^]*To come back/,
  );
  expect(code).toBe(2);
});

test("a damaged file doesn't point to the learner's code, even if it still parses", async () => {
  writeReleasedStore('damaged', (text, name) => (name === 'n2/n2.json' ? text.slice(0, -20) : text));
  const first = await useStore(solved, 'damaged', ['get key3']);
  expect(first.out).toMatch(/n2 stopped.*n2\.json is damaged[^]*key3 = "value3"/);
  for (const file of ['damaged/n1/n1.json', 'damaged/n3/n3.json'])
    solved.write(file, readFileSync(join(solved.root, file), 'utf8').replace('value4', 'valve4'));
  const second = await useStore(solved, 'damaged', ['get key4']);
  expect(second.out).toMatch(/Not linearizable[^]*The change to n1\/n1.json and n3\/n3.json may be the cause/);
  expect(first.out + second.out).not.toMatch(/npx grade task-10|your code/);
  expect([first.code, second.code]).toEqual([1, 1]);
});
