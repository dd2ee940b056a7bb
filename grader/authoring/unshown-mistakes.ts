import type { LoadedMistake } from '../diagnosis/load-mistakes.ts';
import type { GradedVariant } from './variant.ts';
import { titleNamed } from '../results/test-title.ts';

/**
 * Warns of each mistake whose mutants are diagnosed correctly from all their failures, but never in a learner's report.
 * Skips shared mistakes, which may be shown in a task that wasn't checked. Also skips a mistake with a mutant in its
 * checkpoint, because `ownStepProblems` reports that case as an error.
 */
export function unshownMistakeWarnings(
  mistakes: readonly Pick<LoadedMistake, 'id' | 'task'>[],
  graded: readonly GradedVariant[],
): readonly string[] {
  return mistakes.flatMap(({ id, task }) => {
    const mutants = graded.filter(({ variant }) => variant.planted?.mistake === id);
    const isUnshown = ({ withCode, reported }: GradedVariant): boolean =>
      withCode === id && reported !== undefined && !reported.diagnoses?.some(({ mistake }) => mistake === id);
    const isError = mutants.some(({ variant }) => variant.isInCheckpoint && !variant.isEarly);
    if (task === null || isError || mutants.length === 0 || !mutants.every(isUnshown)) return [];
    const tests = new Set(
      mutants.map(({ reported }) => `“${titleNamed(reported?.counterexample ?? '', reported?.tests ?? [])}”`),
    );
    return `${task}: a learner's report names ${id} for none of its mutants. It shows the failure of ${[...tests].join(' or ')}, which matches none of the mistake's signals. Add a signal for that failure; weight 0 is enough.`;
  });
}
