import type { TestContext } from 'vitest';

/** Says how to rewrite a stale generated file or snapshot. `step` is the step of the update that does so. */
export function updateAdvice(step?: string): string {
  const command = step === undefined ? 'npm run update' : `npm run update -- ${step}`;
  return `If the change is intended, run \`${command}\` and review \`git diff\`.`;
}

/** Adds the advice to those errors of a finished test whose message matches. */
export function adviseUpdate({ task }: TestContext, pattern: RegExp, step?: string): void {
  for (const error of task.result?.errors ?? [])
    if (pattern.test(error.message)) error.message += `\n${updateAdvice(step)}`;
}
