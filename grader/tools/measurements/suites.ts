import { readFileSync } from 'node:fs';
import type { TaskResult } from '../../grading/results/model.ts';
import { designsIn, REFERENCE } from '../../grading/workbook/designs-in.ts';
import { gradeVariants } from './grade-variants.ts';
import { drawSample, type MeasurementContext } from './measurement.ts';
import { strykerMutations, type Mutation } from './mutations.ts';
import { humanErrorMutations } from './semantic-mutations.ts';
import { solutionFolder } from '../../grading/workbook/task-folders.ts';

/** A mutation, without the mutated source. `design` names the correct solution that it applies to. */
export interface DesignMutation extends Omit<Mutation, 'code'> {
  readonly design: string;
}

export interface MutationResults {
  /** Mutations that fail at least one hidden test. */
  readonly killed: readonly DesignMutation[];
  /** Mutations that pass all hidden tests. */
  readonly survivors: readonly DesignMutation[];
}

/** Progress is reported after each batch. */
const BATCH_SIZE = 60;

/** A correct solution of a task: the reference solution or an alternative. `program` is its source code. */
export interface Design {
  readonly name: string;
  readonly file: string;
  readonly program: string;
}

/** Mutations per task in the sample. */
const MUTATION_SAMPLE = { stryker: 10, semantic: 5 } as const;

/** Runs a task's hidden suites against the Stryker mutations of its reference. */
export const gradeStrykerMutations: GradeMutations = oncePerTask(mutateReference, MUTATION_SAMPLE.stryker);

/** Runs a task's hidden suites against the semantic mutations, which imitate human errors, of all its designs. */
export const gradeSemanticMutations: GradeMutations = oncePerTask(
  ({ program }) => humanErrorMutations(program),
  MUTATION_SAMPLE.semantic,
);

type GradeMutations = (context: MeasurementContext) => Promise<MutationResults>;

/** The tally and the search for stale exemptions share one grading. */
function oncePerTask(mutate: Mutator, sampleSize: number): GradeMutations {
  const byTask = new Map<string, Promise<MutationResults>>();
  return (context) => byTask.getOrInsertComputed(context.task.id, () => gradeMutationsOf(context, mutate, sampleSize));
}

export function mutateReference({ name, file, program }: Design): readonly Mutation[] | Promise<readonly Mutation[]> {
  return name === REFERENCE ? strykerMutations(file, program) : [];
}

type Mutator = (design: Design) => readonly Mutation[] | Promise<readonly Mutation[]>;

/** The reference, and all other correct designs of a task. */
export function readDesigns(root: string, task: string): readonly Design[] {
  return [...(designsIn(root, task) ?? [])].map(([name, file]) => ({
    name,
    file,
    program: readFileSync(file, 'utf8'),
  }));
}

export async function mutateDesigns(
  designs: readonly Design[],
  mutate: Mutator,
): Promise<readonly (Mutation & Pick<DesignMutation, 'design'>)[]> {
  const mutations = designs.map(async (design) =>
    (await mutate(design)).map((mutation) => ({ ...mutation, design: design.name })),
  );
  return (await Promise.all(mutations)).flat();
}

async function gradeMutationsOf(
  { root, task: { id }, isSample, log }: MeasurementContext,
  mutate: Mutator,
  sampleSize: number,
): Promise<MutationResults> {
  const designs = readDesigns(root, id);
  const reference = designs.find(({ name }) => name === REFERENCE);
  if (!reference) throw new Error(`${solutionFolder(id)} has no reference.`);
  const all = await mutateDesigns(designs, mutate);
  const mutations = isSample ? drawSample(all, sampleSize, `mutations ${id}`) : all;
  const killed: DesignMutation[] = [];
  const survivors: DesignMutation[] = [];
  for (let from = 0; from < mutations.length; from += BATCH_SIZE) {
    const batch = mutations.slice(from, from + BATCH_SIZE);
    log(`${id}: grading mutants ${from + 1} to ${from + batch.length} of ${mutations.length}`);
    const isKilled = await gradeMutations(root, id, reference.program, batch);
    for (const [i, { code: _code, ...mutation }] of batch.entries()) (isKilled[i] ? killed : survivors).push(mutation);
  }
  return { killed, survivors };
}

/** Returns whether each mutation is killed. Also grades the unmodified reference, and throws if that fails. */
async function gradeMutations(
  root: string,
  task: string,
  reference: string,
  mutations: readonly Mutation[],
): Promise<readonly boolean[]> {
  const variants = [reference, ...mutations.map(({ code }) => code)].map((code, i) => ({
    name: `${task} ${i}`,
    task,
    code,
  }));
  const results = await gradeVariants(root, variants, { untilFailure: true });
  const [referenceFailed, ...killed] = results.map(isFailed);
  if (referenceFailed) throw new Error(`The reference of ${task} fails its own suites: there is nothing to measure.`);
  return killed;
}

export function isFailed({ tests, problem }: TaskResult): boolean {
  return problem !== undefined || tests.some(({ verdict }) => verdict !== 'pass');
}
