import type { TestContext } from 'vitest';

/** Says how to rewrite a stale generated file or snapshot. `steps` are the steps of the update that do so. */
export function updateAdvice(steps: string): string {
  return `If the change is intended, run \`npm run update -- ${steps}\` and review \`git diff\`.`;
}

/** Adds the advice to those errors of a finished test whose message matches. */
export function adviseUpdate({ task }: TestContext, pattern: RegExp, steps: string): void {
  for (const error of task.result?.errors ?? [])
    if (pattern.test(error.message)) error.message += `\n${updateAdvice(steps)}`;
}
