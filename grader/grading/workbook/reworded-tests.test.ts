import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import type { TestResult } from '../results/model.ts';
import { mutantOutcomeOf } from '../results/mutant-outcome.ts';
import { scratchFolder } from '../../testing/scratch.ts';
import { discover } from './discover.ts';
import { loadMutantOutcomes } from './mutant-outcomes.ts';
import { REWORDED_TESTS } from './reworded-tests.ts';
import { solutionFolder } from './task-folders.ts';

const { tasks } = await discover(join(import.meta.dirname, '../../..'));

test.each(Object.entries(REWORDED_TESTS))('the table of %s leads from unused names to current ones', (id, rows) => {
  const names = tasks.find((task) => task.id === id)?.manifest.tests.map(({ name }) => name) ?? [];
  const advice = 'After you reword or remove a test, correct its rows in grader/grading/workbook/reworded-tests.json.';
  expect(
    Object.entries(rows).filter(([old, name]) => names.includes(old) || !names.includes(name)),
    advice,
  ).toEqual([]);
});

test("a mutant's outcome that was recorded under a test's old name applies to its current one", () => {
  const [root, task] = [scratchFolder(), 'task-03-commitment'];
  const outcomeOf = (name: string) => {
    const failed = {
      name,
      suite: 'unit',
      step: 1,
      failure: { summary: '', ...(name !== 'kept' && { rows: [{ name: 'a row' }] }) },
    };
    return mutantOutcomeOf({ tests: [failed as unknown as TestResult] }, 1);
  };
  const file = join(root, solutionFolder(task), 'ours.mutant-outcomes.json');
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, JSON.stringify({ OURS: ['never takes commitIndex back', 'kept'].map(outcomeOf) }));
  expect(loadMutantOutcomes(root, task)).toEqual({
    OURS: ['advances commitIndex, and never lowers it', 'kept'].map(outcomeOf),
  });
});
