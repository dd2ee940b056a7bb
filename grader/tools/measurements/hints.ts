import { sampleMistakes, referenceMutants, buildPrograms, type FaultyProgram } from './faulty-programs.ts';
import { gradeAndDiagnose } from './grade-variants.ts';
import { drawSample, tallyAccuracy, type AccuracyCount, type MeasurementContext, type Tally } from './measurement.ts';

/** Programs per task in the sample. */
const MISTAKE_SAMPLE = { single: 4, pairs: 1 } as const;
/** The limit when a task is measured in depth. */
const PAIRS_MAX = 20;

/** Measures how often the first diagnosis of a catalogued mutant, in the checkpoint of its step, is its mistake. */
export async function measureMistakes(context: MeasurementContext): Promise<Tally<AccuracyCount>> {
  return diagnosePrograms(context, await sampleMistakes(context, context.isSample ? MISTAKE_SAMPLE.single : Infinity));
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

async function diagnosePrograms(
  { root, task }: MeasurementContext,
  programs: readonly FaultyProgram[],
): Promise<Tally<AccuracyCount>> {
  if (programs.length === 0) return tallyAccuracy([]);
  const variants = programs.map(({ design, code }) => ({ name: design, task: task.id, code }));
  const tasks = await gradeAndDiagnose(root, variants);
  return tallyAccuracy(
    programs.map(({ design, mistakes }, i) => ({
      subject: `${mistakes.join(' and ')} in ${design}`,
      expected: mistakes,
      reported: tasks[i]?.diagnoses?.[0]?.mistake,
    })),
  );
}
