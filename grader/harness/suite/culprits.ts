import type { CodeHost } from './code-host.ts';

/**
 * In a capstone, returns the tasks for which substituting the reference fixes the failure. Returns none if that holds
 * for every task, which is no evidence.
 */
export async function culpritsIn(
  { swappable }: Pick<CodeHost, 'swappable'>,
  passesWithReference: (task: string) => Promise<boolean>,
): Promise<readonly string[]> {
  const found: string[] = [];
  for (const task of swappable) if (await passesWithReference(task)) found.push(task);
  return found.length < swappable.length ? found : [];
}
