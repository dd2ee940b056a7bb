import type { LoadedMistake } from '../../grading/diagnosis/load-mistakes.ts';
import { NAMED_MAX } from '../../grading/diagnosis/match-signatures.ts';
import { hasFailingRows } from '../../grading/results/mutant-outcome.ts';
import { titleNamed } from '../../grading/results/test-title.ts';
import { canonicalText } from '../../harness/kernel/plain.ts';
import { describeVariant } from './check.ts';
import { recordAdvice } from './diagnosis-advice.ts';
import type { GradedVariant } from './variant.ts';

type CheckedMistake = Pick<LoadedMistake, 'id' | 'task' | 'outcomes'>;

/** Warns of the graded mistakes that a learner's report can't name, although their mutants are recognized. */
export function mistakeWarnings(
  mistakes: readonly CheckedMistake[],
  graded: readonly GradedVariant[],
): readonly string[] {
  const mutantsOf = ({ id }: CheckedMistake): readonly GradedVariant[] =>
    graded.filter(({ variant, recognition }) => variant.planted?.mistake === id && recognition);
  return [
    ...mistakes.flatMap((mistake) => unshownWarning(mistake, mutantsOf(mistake)) ?? []),
    ...graded
      .filter(({ recognition }) => recognition === 'unrecorded')
      .map(({ variant }) => `${describeVariant(variant)} doesn't fail the runs as recorded. ${recordAdvice(variant)}`),
    ...findCollisions(mistakes)
      .filter((group) => group.length > NAMED_MAX && group.some((mistake) => mutantsOf(mistake).length > 0))
      .map(
        (group) =>
          `${group[0]?.task ?? ''}: ${group.map(({ id }) => id).join(', ')} have mutants that fail alike, so a report only lists them as things to check. Add a row that tells them apart, or merge them.`,
      ),
  ];
}

/** Skips shared mistakes, which may be shown in a task that wasn't checked. */
function unshownWarning({ id, task }: CheckedMistake, mutants: readonly GradedVariant[]): string | undefined {
  // `ownStepProblems` reports a mutant in its checkpoint as an error.
  const isUnshown = ({ recognition, variant }: GradedVariant): boolean =>
    recognition === 'suggested' && !variant.isInCheckpoint;
  if (task === null || mutants.length === 0 || !mutants.every(isUnshown)) return undefined;
  const tests = new Set(mutants.map(({ result }) => `“${titleNamed(result.counterexample ?? '', result.tests)}”`));
  return `${task}: a learner's report names ${id} for none of its mutants. It shows the failure of ${[...tests].join(' or ')}, which matches none of the mistake's signals. Record its mutants with \`npx grade dev outcomes --mistake ${id}\`, or add a signal for that failure; weight 0 is enough.`;
}

/** Returns the groups of a task's mistakes that have mutants which give the same wrong values in the same rows. */
function findCollisions<Recorded extends Pick<LoadedMistake, 'id' | 'task' | 'outcomes'>>(
  mistakes: readonly Recorded[],
): readonly (readonly Recorded[])[] {
  const entries = mistakes.flatMap((mistake) =>
    (mistake.outcomes ?? [])
      .filter(hasFailingRows)
      .map(({ rows }) => ({ mistake, key: canonicalText([mistake.task, rows]) })),
  );
  const groups = Map.groupBy(entries, ({ key }) => key)
    .values()
    .map((group) => [...new Set(group.map(({ mistake }) => mistake))])
    .filter(({ length }) => length > 1);
  return [...new Map(groups.map((group) => [group.map(({ id }) => id).join(), group])).values()];
}
