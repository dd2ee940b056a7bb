import { readFileSync } from 'node:fs';
import { applyMutant, type Mutant } from '../../authoring/mutant.ts';
import { mutateDesign } from '../../authoring/mutate-design.ts';
import { readMutants } from '../../authoring/mutant-files.ts';
import { designsIn, REFERENCE } from '../../workbook/designs-in.ts';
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

/** Measures how often the first diagnosis of a catalogued mutant is its mistake. */
export async function measureMistakes(context: MeasurementContext): Promise<Tally<AccuracyCount>> {
  const { root, task, isSample } = context;
  const mutants = await readMutants(root, task.id);
  const programs: FaultyProgram[] = [];
  for (const mutant of drawSample(mutants, isSample ? MISTAKE_SAMPLE.single : Infinity, `mistakes ${task.id}`)) {
    const mutated = await mutateDesign(root, fileOf(context, mutant), mutant);
    if ('problem' in mutated) throw new Error(`${task.id}: ${mutated.problem}`);
    programs.push({ design: designOf(mutant), mistakes: [mutant.mistake], code: mutated.code });
  }
  return diagnosePrograms(context, programs);
}

/** Injects two catalogued mistakes into one design, and measures how often the first diagnosis is one of them. */
export async function measureMistakePairs(context: MeasurementContext): Promise<Tally<AccuracyCount>> {
  const { root, task, isSample } = context;
  const mutants = await readMutants(root, task.id);
  const pairs = mutants
    .flatMap((one, i) => mutants.slice(i + 1).map((other) => [one, other] as const))
    .filter(([one, other]) => designOf(one) === designOf(other) && one.mistake !== other.mistake);
  const programs: FaultyProgram[] = [];
  for (const [one, other] of drawSample(pairs, Infinity, `pairs ${task.id}`)) {
    if (programs.length === (isSample ? MISTAKE_SAMPLE.pairs : PAIRS_MAX)) break;
    // Two mutants that edit the same code can't be combined.
    const edits = [...one.edits, ...other.edits];
    const both = await applyMutant(readFileSync(fileOf(context, one), 'utf8'), { about: 'a pair', edits });
    if ('code' in both) programs.push({ design: designOf(one), mistakes: [one.mistake, other.mistake], ...both });
  }
  return diagnosePrograms(context, programs);
}

function designOf({ design = REFERENCE }: Mutant): string {
  return design;
}

function fileOf({ root, task }: MeasurementContext, mutant: Mutant): string {
  const file = designsIn(root, task.id)?.get(designOf(mutant));
  if (file === undefined) throw new Error(`${task.id} has no design ${designOf(mutant)}.`);
  return file;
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
