import { signalLines } from '../../learning/report/terminal/signal-lines.ts';
import { generateMutants } from './generate-mutants.ts';
import { gradeVariants, isKilled } from './grade-variants.ts';
import { drawSample, type MeasurementContext, type Tally } from './measurement.ts';
import { strykerMutations } from './mutations.ts';
import { semanticMutations } from './semantic-mutations.ts';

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
