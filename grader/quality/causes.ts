import { randomFor, shuffled } from '../harness/kernel/random.ts';
import { findTaskCause } from '../harness/localize/counterexamples.ts';
import { discover } from '../workbook/discover.ts';
import { runVariants } from '../testing/harness/variants.ts';
import { diagnosisInputs, type MeasurementCache } from './cache.ts';
import type { Mutation } from './mutations.ts';
import { countAccuracy, type Accuracy } from './accuracy.ts';
import { humanErrorMutations } from './human-errors.ts';
import { mutateDesigns, mutateReference, readDesigns } from './suites.ts';

/**
 * A mutation that the tests detected. `design` names the correct solution that was mutated, and `in` the mutated
 * function.
 */
interface Attribution extends Pick<Mutation, 'in' | 'change'> {
  readonly design: string;
  /** The function that the grader blamed; null if there is none. */
  readonly named: string | null;
}

/** Mutations sampled per task. */
const SAMPLE_SIZE = 10;
const SEED = 1;

/**
 * Mutates exported functions of a task's correct solutions, and measures how often the grader blames the mutated
 * function.
 */
export async function measureCauses(
  root: string,
  task: string,
  cached: MeasurementCache,
  log: (text: string) => void,
): Promise<Accuracy | undefined> {
  const sample = await sampleMutations(root, task);
  const inputs = [await diagnosisInputs(root, task), ...sample.map(({ code }) => code)].join('\n');
  const attributions = await cached(`${task}-causes`, inputs, async () => {
    const { result, cleanUp } = await runVariants(
      root,
      sample.map(({ code }, i) => ({ name: `${task} ${i}`, task, code })),
    );
    cleanUp();
    return sample.flatMap(({ design, in: name, change }, i): Attribution[] => {
      const graded = result.tasks[i];
      if (!graded || graded.points === graded.maxPoints) return [];
      return [{ design, in: name, change, named: findTaskCause(graded)?.function ?? null }];
    });
  });
  if (attributions) log(`${task}: fault localisation measured on ${attributions.length} mutants`);
  return attributions && countAccuracy(attributions.map((one) => [one.in, one.named]));
}

async function sampleMutations(root: string, task: string): ReturnType<typeof mutateDesigns> {
  const { tasks } = await discover(root);
  const exported = tasks.find(({ id }) => id === task)?.manifest.exports ?? [];
  const mutations = await mutateDesigns(readDesigns(root, task), async (design) => [
    ...humanErrorMutations(design.program),
    ...(await mutateReference(design)),
  ]);
  return shuffled(
    mutations.filter((mutation) => exported.includes(mutation.in)),
    randomFor(SEED, `causes ${task}`),
  ).slice(0, SAMPLE_SIZE);
}
