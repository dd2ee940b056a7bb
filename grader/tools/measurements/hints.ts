import { sampleMistakes, referenceMutants, buildPrograms, type FaultyProgram } from './faulty-programs.ts';
import { gradeVariants } from './grade-variants.ts';
import { drawSample, tallyAccuracy, type MeasurementContext, type Tally } from './measurement.ts';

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
