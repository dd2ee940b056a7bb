import { checkpointSources } from '../../teaching/authoring/checkpoints/checkpoint-sources.ts';
import { isFailed } from '../../grading/results/lesson-steps.ts';
import type { TestResult } from '../../grading/results/model.ts';
import { gradeVariants } from './grade-variants.ts';
import { drawSample, type MeasurementContext, type Tally } from './measurement.ts';
import { semanticMutations } from './semantic-mutations.ts';
import { strykerMutations, type Mutation } from './mutations.ts';

/** A bug that a learner writes in one step, and keeps to the end. `code` is that step's checkpoint with the bug. */
export interface StepMutation extends Mutation {
  readonly step: number;
  /** The last checkpoint with the same bug. */
  readonly finishedCode: string;
}

/**
 * Grades a sample of mutants of a task's checkpoints, and lists the `late` ones: those that pass every test up to their
 * step, but fail in the finished file. A learner meets such a bug while working on other code.
 */
export async function findLateFailures(context: MeasurementContext): Promise<Tally> {
  const { root, task } = context;
  const { seed, limit } = context.sample;
  const all = await mutateSteps(await checkpointSources(root, task));
  const sample = drawSample(all, limit, `late failures ${task.id}`, seed);
  const inStep = await firstFailures(context, sample);
  const passing = sample.filter((_, i) => !inStep[i]);
  const finished = passing.map(({ finishedCode }) => ({ code: finishedCode, step: Infinity }));
  const later = await firstFailures(context, finished);
  const findings = passing.flatMap((mutation, i) => (later[i] ? describeLateFailure(mutation, later[i]) : []));
  return {
    counts: {
      mutants: sample.length,
      inStep: sample.length - passing.length,
      late: findings.length,
      never: passing.length - findings.length,
    },
    findings: findings.sort(),
  };
}

/**
 * Returns the mutations of the last checkpoint, each in the step that writes its line. Leaves out those of the last
 * step, which no other follows. `sources` starts with the stubs.
 */
export async function mutateSteps(sources: readonly string[]): Promise<readonly StepMutation[]> {
  const byStep = await Promise.all(sources.map(mutationsByKey));
  return [...(byStep.pop() ?? [])].flatMap(([key, { code: finishedCode }]) => {
    const step = byStep.findLastIndex((mutations) => !mutations.has(key)) + 1;
    const mutation = byStep[step]?.get(key);
    return mutation && step > 0 ? { ...mutation, step, finishedCode } : [];
  });
}

/** A key identifies the same edit in other checkpoints. It includes the number of equal edits, which could be confused. */
async function mutationsByKey(source: string): Promise<ReadonlyMap<string, Mutation>> {
  const mutations = [...(await strykerMutations(source)), ...semanticMutations(source)];
  const editOf = (mutation: Mutation): string => [mutation.in, mutation.at, mutation.change].join('\n');
  const byEdit = Map.groupBy(mutations, editOf);
  return new Map(
    mutations.map((mutation) => {
      const equal = byEdit.get(editOf(mutation)) ?? [];
      return [`${editOf(mutation)}\n${equal.indexOf(mutation)} of ${equal.length}`, mutation];
    }),
  );
}

/** Grades each program with the tests up to its step, and returns the test that stopped it. */
async function firstFailures(
  { root, task: { id, manifest } }: MeasurementContext,
  programs: readonly Pick<StepMutation, 'code' | 'step'>[],
): Promise<readonly (TestResult | undefined)[]> {
  const variants = programs.map(({ code, step }, i) => ({
    name: `${id} ${i}`,
    task: id,
    code,
    selectedTests: manifest.tests.filter((test) => (test.step ?? Infinity) <= step).map(({ name }) => name),
  }));
  const results = await gradeVariants(root, variants, { untilFailure: true, children: 1 });
  // A file that doesn't load stops at the first test.
  return results.map(({ tests, problem }) => (problem ? tests[0] : tests.find(isFailed)));
}

function describeLateFailure(mutation: StepMutation, { name, title = name, step, failure }: TestResult): string {
  const bug = `step ${mutation.step}, ${mutation.in}, \`${mutation.at}\`: ${mutation.change}`;
  return `${bug}\n    fails in step ${step ?? '?'}: “${failure?.during ?? title}”`;
}
