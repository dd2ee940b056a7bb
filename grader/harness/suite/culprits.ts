import type { CodeHost } from '../cluster/code-host.ts';

/**
 * Locates a failure in a node that combines the learner's solutions to several tasks (`swappable`). Returns the tasks
 * for which substituting the reference solution fixes the failure, or none if that holds for every task, since it then
 * singles out nothing.
 *
 * The graded task alone is returned if its reference fixes the failure, and the graded file also fails when all earlier
 * solutions are replaced. That file would lose the test in any case, so the earlier solutions are not tried one by one.
 */
export async function culpritsIn(
  { swappable }: Pick<CodeHost, 'swappable'>,
  passesWithReferences: (tasks: readonly string[]) => Promise<boolean>,
): Promise<readonly string[]> {
  const [earlier, graded] = [swappable.slice(0, -1), swappable.slice(-1)];
  if (earlier.length === 0) return [];
  const isFixedByGraded = await passesWithReferences(graded);
  if (isFixedByGraded && !(await passesWithReferences(earlier))) return graded;
  const found: string[] = [];
  for (const task of earlier) if (await passesWithReferences([task])) found.push(task);
  if (isFixedByGraded) found.push(...graded);
  return found.length < swappable.length ? found : [];
}
