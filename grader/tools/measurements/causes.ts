import { counterexampleOf } from '../../grading/results/counterexample.ts';
import { gradeVariants } from './grade-variants.ts';
import {
  drawSample,
  tallyAccuracy,
  type AccuracyCount,
  type DiagnosedBug,
  type MeasurementContext,
  type Tally,
} from './measurement.ts';
import { humanErrorMutations } from './semantic-mutations.ts';
import { mutateDesigns, mutateReference, readDesigns } from './suites.ts';

/** Mutations per task in the sample. */
const CAUSE_SAMPLE = 2;
/** The limit when a task is measured in depth. */
const MUTATIONS_MAX = 100;

/** Mutates exported functions of a task's designs, and measures how often the grader blames the mutated function. */
export async function measureCauses({ root, task, isSample }: MeasurementContext): Promise<Tally<AccuracyCount>> {
  const mutations = await mutateDesigns(readDesigns(root, task.id), async (design) => [
    ...humanErrorMutations(design.program),
    ...(await mutateReference(design)),
  ]);
  const sample = drawSample(
    mutations.filter((mutation) => task.manifest.exports.includes(mutation.in)),
    isSample ? CAUSE_SAMPLE : MUTATIONS_MAX,
    `causes ${task.id}`,
  );
  const results = await gradeVariants(
    root,
    sample.map(({ code }, i) => ({ name: `${task.id} ${i}`, task: task.id, code })),
  );
  return tallyAccuracy(
    sample.flatMap(({ design, in: name, line }, i): DiagnosedBug[] => {
      const graded = results[i];
      if (!graded || graded.points === graded.maxPoints) return [];
      const subject = `a mutation of \`${name}\` in ${design}, line ${line}`;
      return [{ subject, expected: [name], reported: counterexampleOf(graded)?.failure.cause?.function }];
    }),
  );
}
