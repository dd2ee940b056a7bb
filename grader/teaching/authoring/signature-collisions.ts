import type { LoadedMistake } from '../../grading/diagnosis/load-mistakes.ts';
import { canonicalText } from '../../harness/kernel/plain.ts';
import { hasFailingRows } from '../../grading/results/mutant-outcome.ts';

/** Returns the groups of a task's mistakes that have mutants which give the same wrong values in the same rows. */
export function findCollisions<Recorded extends Pick<LoadedMistake, 'id' | 'task' | 'outcomes'>>(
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
