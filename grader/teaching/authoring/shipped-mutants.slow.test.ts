import { join } from 'node:path';
import { expect, test } from 'vitest';
import { maskComments } from '../../base/source/mask-comments.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { applyMutant } from './mutant.ts';
import { mutateDesigns } from './mutate-design.ts';

const root = join(import.meta.dirname, '../../..');
const { tasks } = await discover(root);

test.each(tasks.map(({ id }) => id))(
  'the mutants of %s fit the current solutions, whatever their comments say',
  async (task) => {
    const problems: string[] = [];
    for (const { mutant, original } of await mutateDesigns(root, task, () => true)) {
      const reworded = await applyMutant(maskComments(original).replace(/\v+/g, '/* Reworded. */'), mutant);
      if ('problem' in reworded) problems.push(reworded.problem);
    }
    expect(problems).toEqual([]);
  },
);
