import { solutionFolder } from '../../grading/workbook/task-folders.ts';
import type { Variant } from '../../testing/harness/variants.ts';
import { correctDesigns } from './designs.ts';
import { findStaleExemptions, tallyMutations, type Exemption, type MutationResults } from './exemptions.ts';
import { generateMutants, strykerMutationsOfReference } from './generate-mutants.ts';
import { gradeVariants, isKilled } from './grade-variants.ts';
import { drawSample, type MeasurementContext, type Tally } from './measurement.ts';
import { semanticMutations } from './semantic-mutations.ts';

/** `sampleSize` is the number of mutants per task in the sample. */
const KINDS = {
  stryker: { mutator: strykerMutationsOfReference, sampleSize: 10 },
  semantic: { mutator: semanticMutations, sampleSize: 5 },
} as const;

type Kind = keyof typeof KINDS;

/** Progress is reported after each batch. */
const BATCH_SIZE = 60;

/** Measures how many of a task's generated mutants its hidden suites kill. */
export async function measureSuites(context: MeasurementContext, kind: Kind): Promise<Tally> {
  return tallyMutations(context.root, context.task.id, await gradeOnce(context, kind));
}

/** An exemption may cover either kind of mutation, so finding stale ones needs all survivors of both. */
export async function staleExemptionsOf(context: MeasurementContext): Promise<readonly Exemption[]> {
  const results = [await gradeOnce(context, 'stryker'), await gradeOnce(context, 'semantic')];
  return findStaleExemptions(
    context.root,
    context.task.id,
    results.flatMap(({ survivors }) => survivors),
  );
}

const gradings = new Map<string, Promise<MutationResults>>();

/** The tally and the search for stale exemptions share one grading. */
function gradeOnce(context: MeasurementContext, kind: Kind): Promise<MutationResults> {
  return gradings.getOrInsertComputed(`${kind} ${context.task.id}`, () => gradeMutants(context, kind));
}

/** Also grades the reference in each batch, and throws if that fails. */
async function gradeMutants(
  { root, task: { id }, isSample, log }: MeasurementContext,
  kind: Kind,
): Promise<MutationResults> {
  const [reference] = correctDesigns(root, id);
  if (!reference) throw new Error(`${solutionFolder(id)} has no reference.`);
  const all = await generateMutants(root, id, [KINDS[kind].mutator]);
  const mutants = isSample ? drawSample(all, KINDS[kind].sampleSize, `mutations ${id}`) : all;
  const killed = new Set<Variant>();
  for (let from = 0; from < mutants.length; from += BATCH_SIZE) {
    const batch = mutants.slice(from, from + BATCH_SIZE);
    log(`${id}: grading mutants ${from + 1} to ${from + batch.length} of ${mutants.length}`);
    const results = await gradeVariants(root, [reference, ...batch], { untilFailure: true });
    for (const { variant } of results.filter(isKilled)) killed.add(variant);
    if (killed.has(reference))
      throw new Error(`The reference of ${id} fails its own suites: there is nothing to measure.`);
  }
  return { killed: mutants.filter((one) => killed.has(one)), survivors: mutants.filter((one) => !killed.has(one)) };
}
