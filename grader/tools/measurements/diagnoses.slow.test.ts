import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { discover } from '../../grading/workbook/discover.ts';
import { listDiagnoses } from './diagnoses.ts';

test('lists each killed mutant of the sample', async () => {
  const root = fileURLToPath(new URL('../../..', import.meta.url));
  const task = (await discover(root)).tasks.find(({ id }) => id === 'task-03-commitment') ?? expect.fail();
  const context = { root, task, isSample: false, sample: { seed: 1, limit: 2 }, log: console.error };
  const { counts, findings } = await listDiagnoses(context);
  const listed = findings.filter((line) => /^\S+, line \d+: /.test(line));
  expect(listed).not.toEqual([]);
  expect(counts).toMatchObject({ mutants: 2, killed: listed.length });
});
