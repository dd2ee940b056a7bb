import { REFERENCE } from '../../grading/workbook/solutions.ts';
import type { Variant } from '../../testing/harness/variants.ts';
import { correctDesigns } from './designs.ts';
import { strykerMutations, type Mutation, type Mutator } from './mutations.ts';

/** A mutation of the correct solution `design`. */
export interface GeneratedMutant extends Mutation, Variant {
  readonly design: string;
}

export const strykerMutationsOfReference: Mutator = (program, design) =>
  design === REFERENCE ? strykerMutations(program) : [];

/** Applies each mutator to each of a task's designs. The seeded samples depend on the order. */
export async function generateMutants(
  root: string,
  task: string,
  mutators: readonly Mutator[],
): Promise<readonly GeneratedMutant[]> {
  const mutants: GeneratedMutant[] = [];
  for (const { name: design, code } of correctDesigns(root, task))
    for (const mutate of mutators)
      for (const mutation of await mutate(code, design))
        mutants.push({ ...mutation, design, task, name: `${design}, line ${mutation.line}: ${mutation.change}` });
  return mutants;
}
