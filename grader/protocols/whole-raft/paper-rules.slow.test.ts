import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { importDataFile } from '../../teaching/authoring/import-data-file.ts';
import { applyMutant } from '../../teaching/authoring/mutant.ts';
import type { UnnamedMutant } from '../../grading/workbook/mutant-types.ts';
import { gradeVariants } from '../../tools/measurements/grade-variants.ts';
import { root } from '../../testing/grade-code.ts';
import { sample, WIDE_STRIDE } from '../../testing/sample.ts';
import { designsIn } from '../../grading/workbook/solutions.ts';

/** `grade dev check` uses seed 1. */
const FIRST_SEED = 2001;
const TIMEOUT_MS = 30 * 60 * 1000;

const { designs, mutants } = await importDataFile<Record<'designs' | 'mutants', UnnamedMutant[]>>(
  root,
  'solutions/electives/whole-raft/paper-rules.mutants.ts',
);

/** Returns the names of the edited designs that pass, and of those that fail. */
async function grade(edited: readonly UnnamedMutant[]) {
  const files = designsIn(root, 'whole-raft');
  const variants = await Promise.all(
    edited.map(async ({ design = '', about, edits, killedBy }) => {
      const mutated = await applyMutant(readFileSync(files?.get(design) ?? '', 'utf8'), { about, edits });
      if ('problem' in mutated) throw new Error(mutated.problem);
      return {
        name: `${design}: ${about}`,
        task: 'whole-raft',
        ...mutated,
        ...(killedBy && { selectedTests: killedBy }),
      };
    }),
  );
  const options = { firstSeed: FIRST_SEED, untilFailure: true, withoutReport: true, withoutCauses: true } as const;
  const results = await gradeVariants(root, variants, { ...options, children: 1 });
  expect(results.flatMap(({ problem }) => problem ?? [])).toEqual([]);
  const hasFailed = (i: number) => results[i]?.tests.some(({ failure }) => failure);
  const names = variants.map(({ name }) => name);
  return { passing: names.filter((_, i) => !hasFailed(i)), failing: names.filter((_, i) => hasFailed(i)) };
}

test('a correct design passes with 1, 10 and 100 entries per message', { timeout: TIMEOUT_MS }, async () => {
  const { passing, failing } = await grade(sample(designs, 1, WIDE_STRIDE));
  expect(failing).toEqual([]);
  expect(passing).not.toEqual([]);
});

test('each broken rule of Figures 2 and 13 fails a scripted test', { timeout: TIMEOUT_MS }, async () => {
  const { passing, failing } = await grade(sample(mutants, 0, WIDE_STRIDE));
  expect(passing).toEqual([]);
  expect(failing).not.toEqual([]);
});
