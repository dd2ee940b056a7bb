import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { maskComments } from '../support/mask-comments.ts';
import { designsIn, REFERENCE } from '../workbook/designs-in.ts';
import { discover } from '../workbook/discover.ts';
import { applyMutant, mutantName } from './mutant.ts';
import { mutateDesign } from './mutate-design.ts';
import { readAllMutants } from './mutant-files.ts';

const root = join(import.meta.dirname, '../..');
const { tasks } = await discover(root);

test.each(tasks.map(({ id }) => id))(
  'the mutants of %s fit the current solutions, whatever their comments say',
  async (task) => {
    const designs = designsIn(root, task);
    const problems: string[] = [];
    for (const mutant of await readAllMutants(root, task)) {
      const file = designs?.get(mutant.design ?? REFERENCE) ?? '';
      const source = readFileSync(file, 'utf8');
      const reworded = await applyMutant(maskComments(source).replace(/\v+/g, '/* Reworded. */'), mutant);
      const { original } = await mutateDesign(root, file, mutant);
      if ('problem' in reworded) problems.push(reworded.problem);
      else if (original !== source)
        problems.push(`${mutantName(mutant)} uses a name that only a released solution has`);
    }
    expect(problems).toEqual([]);
  },
);
