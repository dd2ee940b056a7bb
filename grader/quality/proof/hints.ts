import { readFileSync } from 'node:fs';
import { checkpointSources } from '../../authoring/checkpoints/checkpoint-sources.ts';
import { fits } from '../../authoring/mutate-design.ts';
import { applyMutant, type Mutant } from '../../authoring/mutant.ts';
import { readMutants } from '../../authoring/mutant-files.ts';
import { loadMistakes } from '../../diagnosis/load-mistakes.ts';
import { REFERENCE } from '../../workbook/designs-in.ts';
import { referenceIn } from '../../workbook/reference-in.ts';
import { diagnosisInputs } from './cache.ts';
import { gradeAndDiagnose } from './grade-variants.ts';
import { drawSample, tallyAccuracy, type AccuracyCount, type MeasurementContext, type Tally } from './measurement.ts';

/** Programs per task in the sample. */
export const MISTAKE_SAMPLE = { single: 4, pairs: 1 } as const;
/** The limit when a task is measured in depth. */
const PAIRS_MAX = 20;

interface FaultyProgram {
  readonly design: string;
  readonly mistakes: readonly string[];
  readonly code: string;
}

/** Measures how often the first diagnosis of a catalogued mutant, in the checkpoint of its step, is its mistake. */
export async function measureMistakes(context: MeasurementContext): Promise<Tally<AccuracyCount>> {
  const { task, isSample } = context;
  const singles = (await referenceMutants(context)).map((mutant) => [mutant]);
  const shuffled = drawSample(singles, Infinity, `mistakes ${task.id}`);
  return diagnosePrograms(context, await buildPrograms(context, shuffled, isSample ? MISTAKE_SAMPLE.single : Infinity));
}

/** Injects two catalogued mistakes into one checkpoint, and measures how often the first diagnosis is one of them. */
export async function measureMistakePairs(context: MeasurementContext): Promise<Tally<AccuracyCount>> {
  const { task, isSample } = context;
  const mutants = await referenceMutants(context);
  const pairs = mutants.flatMap((one, i) =>
    mutants.slice(i + 1).flatMap((other) => (one.mistake === other.mistake ? [] : [[one, other]])),
  );
  const shuffled = drawSample(pairs, Infinity, `pairs ${task.id}`);
  return diagnosePrograms(context, await buildPrograms(context, shuffled, isSample ? MISTAKE_SAMPLE.pairs : PAIRS_MAX));
}

/** Returns the mutants of the reference, each with its own step or else its mistake's. */
async function referenceMutants({ root, task }: MeasurementContext): Promise<readonly Mutant[]> {
  const mistakes = (await loadMistakes(root)).filter((mistake) => mistake.task === task.id);
  return (await readMutants(root, task.id))
    .filter(({ design = REFERENCE }) => design === REFERENCE)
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
  { root, task }: MeasurementContext,
  groups: readonly (readonly Mutant[])[],
  count: number,
): Promise<readonly FaultyProgram[]> {
  const unfinished = (await checkpointSources(root, task)).slice(0, -1);
  const referenceFile = referenceIn(root, task.id);
  if (referenceFile === null) throw new Error(`${task.id} has no reference.`);
  const reference = readFileSync(referenceFile, 'utf8');
  const programs: FaultyProgram[] = [];
  for (const group of groups) {
    if (programs.length === count) break;
    const step = Math.max(...group.map((mutant) => mutant.step ?? Infinity));
    const checkpoint = unfinished[step];
    const edits = group.map((mutant) => (checkpoint && mutant.checkpointEdits) || mutant.edits);
    if (edits.some(({ length }) => length === 0)) continue;
    const mutated = await applyMutant(checkpoint ?? reference, { about: 'a sample', edits: edits.flat() });
    if (!('code' in mutated) || !(await fits(mutated))) continue;
    const design = checkpoint ? `checkpoint ${step}` : REFERENCE;
    programs.push({ design, mistakes: group.map(({ mistake }) => mistake), code: mutated.code });
  }
  return programs;
}

async function diagnosePrograms(
  { root, task, cached }: MeasurementContext,
  programs: readonly FaultyProgram[],
): Promise<Tally<AccuracyCount>> {
  if (programs.length === 0) return tallyAccuracy([]);
  return cached(`${task.id}-mistakes`, JSON.stringify([programs, await diagnosisInputs(root, task.id)]), async () => {
    const variants = programs.map(({ design, code }) => ({ name: design, task: task.id, code }));
    const tasks = await gradeAndDiagnose(root, variants);
    return tallyAccuracy(
      programs.map(({ design, mistakes }, i) => ({
        subject: `${mistakes.join(' and ')} in ${design}`,
        expected: mistakes,
        reported: tasks[i]?.diagnoses?.[0]?.mistake,
      })),
    );
  });
}
