import { UsageError } from '../../base/usage-error.ts';

export interface Step {
  readonly name: string;
  /** What the step rewrites. */
  readonly subject: string;
  /** Throws if the step fails. It may return notes for the summary. */
  readonly run: (root: string) => Promise<readonly string[]> | undefined;
}

export interface StepResults {
  /** Each step's time and notes. */
  readonly summary: readonly string[];
  /** The names of the steps that failed. */
  readonly failed: readonly string[];
}

/** Returns the named steps in the order in which they must run, or all of them if none is named. */
export function selectSteps(steps: readonly Step[], names: readonly string[]): readonly Step[] {
  const unknown = names.find((name) => !steps.some((step) => step.name === name));
  if (unknown === undefined) return names.length === 0 ? steps : steps.filter(({ name }) => names.includes(name));
  const list = steps.map(({ name, subject }) => `  ${name.padEnd(16)}${subject}`);
  throw new UsageError(
    [`There is no step "${unknown}". Name no step to run all, or any of these:`, ...list].join('\n'),
  );
}

/** Runs every step, even after a failure, so that one broken test doesn't hold back the other files. */
export async function runSteps(
  root: string,
  steps: readonly Step[],
  print: (line: string) => void,
): Promise<StepResults> {
  const summary: string[] = [];
  const failed: string[] = [];
  for (const { name, subject, run } of steps) {
    print(`Updating ${subject} (step ${name})`);
    const startedAt = performance.now();
    let notes: readonly string[];
    try {
      notes = (await run(root)) ?? [];
    } catch (error) {
      failed.push(name);
      notes = [`Failed: ${(error as Error).message}`];
    }
    const seconds = ((performance.now() - startedAt) / 1000).toFixed(1);
    summary.push(`${name.padEnd(16)}${seconds.padStart(6)} s`, ...notes.map((note) => `  ${note}`));
  }
  return { summary, failed };
}
