import { counterexampleOf } from '../../grading/results/counterexample.ts';
import { generateMutants, strykerMutationsOfReference } from './generate-mutants.ts';
import { gradeVariants } from './grade-variants.ts';
import { drawSample, tallyAccuracy, type MeasurementContext, type Tally } from './measurement.ts';
import { semanticMutations } from './semantic-mutations.ts';

/** Mutations per task in the sample. */
const CAUSE_SAMPLE = 2;
/** The limit when a task is measured in depth. */
const MUTATIONS_MAX = 100;

/** Mutates exported functions of a task's designs, and measures how often the grader blames the mutated function. */
export async function measureCauses({ root, task, isSample }: MeasurementContext): Promise<Tally> {
  const all = await generateMutants(root, task.id, [semanticMutations, strykerMutationsOfReference]);
  const inExports = all.filter((mutant) => task.manifest.exports.includes(mutant.in));
  const sample = drawSample(inExports, isSample ? CAUSE_SAMPLE : MUTATIONS_MAX, `causes ${task.id}`);
  const failed = (await gradeVariants(root, sample)).filter(({ points, maxPoints }) => points !== maxPoints);
  return tallyAccuracy(
    failed.map(({ variant, ...result }) => ({
      subject: `a mutation of \`${variant.in}\` in ${variant.design}, line ${variant.line}`,
      expected: [variant.in],
      reported: counterexampleOf(result)?.failure.cause?.function,
    })),
  );
}
