import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../testing/scratch.ts';
import { readSweepStart } from './scripts.ts';

test('a sweep resumes only while the scripts and designs are unchanged', async () => {
  const root = scratchFolder();
  const id = 'task-01-a';
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  };
  write(`tasks/${id}/task.json`, '{}');
  write(`tasks/${id}/hidden/cluster.test.ts`, 'first();');
  write('grader/quality/scripts.json', JSON.stringify({ [id]: { seeds: 10_000 } }));
  const { fingerprint, completed } = await readSweepStart(root, id, []);
  expect(completed).toBe(0);

  write('grader/quality/scripts.json', JSON.stringify({ [id]: { seeds: 10_000, fingerprint } }));
  expect(await readSweepStart(root, id, [])).toMatchObject({ completed: 10_000 });
  expect(await readSweepStart(root, id, [{ name: 'new', task: id, code: '' }])).toMatchObject({ completed: 0 });
  write(`tasks/${id}/hidden/cluster.test.ts`, 'first(); second();');
  expect(await readSweepStart(root, id, [])).toMatchObject({ completed: 0 });
});
