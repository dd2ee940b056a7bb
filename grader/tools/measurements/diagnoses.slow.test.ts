import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { listDiagnoses } from './diagnoses.ts';

test('lists each killed mutant of the sample', async () => {
  const root = fileURLToPath(new URL('../../..', import.meta.url));
  const [summary, ...lines] = await listDiagnoses(root, 'task-03-commitment', { seed: 1, limit: 2 });
  const listed = lines.filter((line) => /^\S+, line \d+: /.test(line));
  expect(listed).not.toEqual([]);
  expect(summary).toContain(`${listed.length} of 2 mutants killed`);
});
