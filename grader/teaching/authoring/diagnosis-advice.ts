import { matchSignatures } from '../../grading/diagnosis/match-signatures.ts';
import { SCORE_MIN } from '../../grading/diagnosis/rank-mistakes.ts';
import { counterexampleOf } from '../../grading/results/counterexample.ts';
import type { Diagnosis } from '../../grading/results/model.ts';
import type { GradedVariant, Variant } from './variant.ts';

/** Tells the author how to get a mutant diagnosed as its own mistake. */
export function diagnosisAdvice({ variant, result }: GradedVariant): string {
  const { planted, mistake } = variant;
  const { step = 1, affects, signals, outcomes } = mistake ?? {};
  const id = planted?.mistake ?? '';
  const shown = counterexampleOf(result);
  const { step: shownStep = Infinity, failure } = shown ?? {};
  if (variant.step !== undefined && shownStep < step)
    return `Set ${id}'s \`step\` to ${shownStep}, or change the mutant so that it passes that step.`;
  const faulty = failure?.cause?.function;
  if (faulty !== undefined && affects?.includes(faulty) === false) return `Add ${faulty} to ${id}'s \`affects\`.`;
  const isAsRecorded = mistake && shown && matchSignatures(result, shown, [mistake]).length > 0;
  if (outcomes ? !isAsRecorded : !signals)
    return `${outcomes ? "It doesn't fail as recorded" : `${id} has no record`}. ${recordAdvice(variant)}`;
  const [rival] = result.diagnoses ?? [];
  if (rival) return `${narrowingAdvice(rival)}, or give ${id} a stronger signal.${addedTestAdvice(variant)}`;
  const [row] = failure?.rows ?? [];
  const facts = row
    ? ` The row has the tags ${JSON.stringify(row.tags ?? [])} and the inputs ${JSON.stringify(row.inputs ?? {})}.`
    : '';
  return `Give ${id} a signal for this failure, and matching signals whose weights add up to at least ${SCORE_MIN}.${facts}${addedTestAdvice(variant)}`;
}

export function recordAdvice({ planted }: Variant): string {
  return `After a change to a test or a mutant, run \`npx grade dev outcomes --mistake ${planted?.mistake ?? ''}\`.`;
}

/** Advises narrowing the signals of a mistake that was diagnosed wrongly. The caller ends the sentence. */
export function narrowingAdvice({ mistake, signals }: Diagnosis): string {
  const quoted = signals.map(({ says }) => `“${says}”`).join(' and ');
  return `Narrow ${mistake}'s ${signals.length === 1 ? 'signal' : 'signals'} ${quoted} to exclude this code`;
}

/** Returns a sentence to append if the mutant's `step` may make it skip a course's own tests, and otherwise ''. */
export function addedTestAdvice({ step, task }: Variant): string {
  return step !== undefined && task.manifest.tests.some(({ added }) => added)
    ? " If the mutant or a signal depends on your course's own tests, remove `step` from your mutant and your mistake."
    : '';
}
