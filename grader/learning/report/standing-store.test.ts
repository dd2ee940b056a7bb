import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../testing/scratch.ts';
import { cacheStanding, readCachedStanding } from './standing-store.ts';

const grade = { last: 4, sourceHash: 'abc' };
const standing = { state: 'failing', step: 'Step 2 of 3: Count', mistake: 'half is enough', question: '' } as const;

test('a standing is returned only for the grade that it was stored with', async () => {
  const root = scratchFolder();
  await cacheStanding(root, 'task', grade, standing);
  expect(await readCachedStanding(root, 'task', grade)).toMatchObject(standing);
  for (const other of [{ ...grade, last: 5 }, { ...grade, sourceHash: 'edited' }, undefined])
    expect(await readCachedStanding(root, 'task', other)).toBeUndefined();
});

test.each(['', 'null', JSON.stringify({ ...grade, ...standing, step: 2 })])('damage is ignored: %s', async (text) => {
  const root = scratchFolder();
  await cacheStanding(root, 'task', grade, standing);
  writeFileSync(join(root, '.grade/cache/task.json'), text);
  expect(await readCachedStanding(root, 'task', grade)).toBeUndefined();
});
