import type { CodeHost } from '../cluster/code-host.ts';

/**
 * Locates a failure in a node that combines the learner's solutions to several tasks (`swappable`). Returns the tasks
 * for which substituting the reference solution fixes the failure, or none if that holds for every task, since it then
 * singles out nothing.
 */
export async function culpritsIn(
  { swappable }: Pick<CodeHost, 'swappable'>,
  passesWithReference: (task: string) => Promise<boolean>,
): Promise<readonly string[]> {
  const found: string[] = [];
  for (const task of swappable) if (await passesWithReference(task)) found.push(task);
  return found.length < swappable.length ? found : [];
}
