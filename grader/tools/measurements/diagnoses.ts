import { loadMistakes } from '../../grading/diagnosis/load-mistakes.ts';
import { counterexampleOf } from '../../grading/results/counterexample.ts';
import { REFERENCE } from '../../grading/workbook/solutions.ts';
import type { Mutant } from '../../grading/workbook/mutant-types.ts';
import { signalLines } from '../../learning/report/terminal/signal-lines.ts';
import { checkpointSources } from '../../teaching/authoring/checkpoints/checkpoint-sources.ts';
import { applyMutant } from '../../teaching/authoring/mutant.ts';
import { fits, mutateDesigns } from '../../teaching/authoring/mutate-design.ts';
import type { Variant } from '../../testing/harness/variants.ts';
import { correctDesigns } from './designs.ts';
import { generateMutants, strykerMutationsOfReference } from './generate-mutants.ts';
import { gradeVariants, isKilled } from './grade-variants.ts';
import { drawSample, tallyAccuracy, type MeasurementContext, type Tally } from './measurement.ts';
import { strykerMutations } from './mutations.ts';
import { semanticMutations } from './semantic-mutations.ts';

/** Programs per task in the sample. */
const MISTAKE_SAMPLE = { single: 4, pairs: 1 } as const;
/** The limit when a task is measured in depth. */
const PAIRS_MAX = 20;

/** Measures how often the first diagnosis of a catalogued mutant, in the checkpoint of its step, is its mistake. */
export async function measureMistakes(context: MeasurementContext): Promise<Tally> {
  return diagnosePrograms(context, await sampleMistakes(context, context.isSample ? MISTAKE_SAMPLE.single : Infinity));
}

/** Injects two catalogued mistakes into one checkpoint, and measures how often the first diagnosis is one of them. */
export async function measureMistakePairs(context: MeasurementContext): Promise<Tally> {
  const { task, isSample } = context;
  const mutants = await referenceMutants(context);
  const pairs = mutants.flatMap((one, i) =>
    mutants.slice(i + 1).flatMap((other) => (one.mistake === other.mistake ? [] : [[one, other]])),
  );
  const shuffled = drawSample(pairs, Infinity, `pairs ${task.id}`);
  return diagnosePrograms(context, await buildPrograms(context, shuffled, isSample ? MISTAKE_SAMPLE.pairs : PAIRS_MAX));
}

async function diagnosePrograms({ root }: MeasurementContext, programs: readonly FaultyProgram[]): Promise<Tally> {
  const results = await gradeVariants(root, programs, { withDiagnoses: true });
  return tallyAccuracy(
    results.map(({ variant, diagnoses }) => ({
      subject: variant.name,
      expected: variant.mistakes,
      reported: diagnoses?.[0]?.mistake,
    })),
  );
}

export interface FaultyProgram extends Variant {
  readonly mistakes: readonly string[];
}

type TaskInWorkbook = Pick<MeasurementContext, 'root' | 'task'>;

/** Draws a seeded sample of a task's catalogued mistakes, each in the checkpoint of its step. */
export async function sampleMistakes(context: TaskInWorkbook, count: number): Promise<readonly FaultyProgram[]> {
  const singles = (await referenceMutants(context)).map((mutant) => [mutant]);
  return buildPrograms(context, drawSample(singles, Infinity, `mistakes ${context.task.id}`), count);
}

/** Returns the mutants of the reference, each with its own step or else its mistake's. Throws if one is stale. */
async function referenceMutants({ root, task }: TaskInWorkbook): Promise<readonly Mutant[]> {
  const mistakes = (await loadMistakes(root, [task.id])).filter((mistake) => mistake.task === task.id);
  const mutated = await mutateDesigns(root, task.id, ({ design = REFERENCE }) => design === REFERENCE);
  return mutated
    .flatMap(({ mutant }) => ('mistake' in mutant ? [mutant] : []))
    .map((mutant) => {
      const step = mutant.step ?? mistakes.find(({ id }) => id === mutant.mistake)?.step;
      return step === undefined ? mutant : { ...mutant, step };
    });
}

/**
 * Makes up to `count` programs, each from one group of mutants and the checkpoint of their latest step, or the reference
 * if there is none. Skips a group whose edits overlap, or need a later step's code.
 */
async function buildPrograms(
  { root, task }: TaskInWorkbook,
  groups: readonly (readonly Mutant[])[],
  count: number,
): Promise<readonly FaultyProgram[]> {
  const unfinished = (await checkpointSources(root, task)).slice(0, -1);
  const [reference] = correctDesigns(root, task.id);
  if (!reference) throw new Error(`${task.id} has no reference.`);
  const programs: FaultyProgram[] = [];
  for (const group of groups) {
    if (programs.length === count) break;
    const step = Math.max(...group.map((mutant) => mutant.step ?? Infinity));
    const checkpoint = unfinished[step];
    const edits = group.map((mutant) => (checkpoint && mutant.checkpointEdits) || mutant.edits);
    if (edits.some(({ length }) => length === 0)) continue;
    const mutated = await applyMutant(checkpoint ?? reference.code, { about: 'a sample', edits: edits.flat() });
    if (!('code' in mutated) || !(await fits(mutated))) continue;
    const mistakes = group.map(({ mistake }) => mistake);
    const name = `${mistakes.join(' and ')} in ${checkpoint ? `checkpoint ${step}` : REFERENCE}`;
    programs.push({ name, task: task.id, mistakes, code: mutated.code });
  }
  return programs;
}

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

/** Grades a sample of a task's generated mutants, and lists their diagnoses for an author to review. */
export async function listDiagnoses({ root, task: { id }, sample }: MeasurementContext): Promise<Tally> {
  const all = await generateMutants(root, id, [strykerMutations, semanticMutations]);
  const mutants = drawSample(all, sample.limit, `diagnoses ${id}`, sample.seed).toSorted(
    (a, b) => a.design.localeCompare(b.design) || a.line - b.line,
  );
  const killed = (await gradeVariants(root, mutants, { withDiagnoses: true })).filter(isKilled);
  const diagnosed = killed.filter(({ diagnoses = [] }) => diagnoses.length > 0);
  return {
    counts: { mutants: mutants.length, killed: killed.length, diagnosed: diagnosed.length },
    findings: killed.flatMap(({ variant, diagnoses = [] }) => signalLines(variant.name, diagnoses)),
  };
}
