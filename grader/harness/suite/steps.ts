import type { Call } from './fixture.ts';
import type { CheckResult, Problem } from './problem.ts';
import type { CallOutcome, RowStep, Steps } from './row.ts';
import { SuiteError } from './suite-error.ts';

/**
 * Returns the `calls` and `steps` of a row that is checked step by step. Spread the result into the row:
 * `...inSteps([{ calls, check }, …])`.
 *
 * The row fails at the first step whose check fails. A plain message then gets the kind `wrong-step`, and the problem's
 * details gain `step` (from 1) and `call`. If the checks update a model, create it inside `inSteps(() => …)`, because a
 * row is checked several times.
 */
export function inSteps<State extends object>(
  steps: Steps<State>,
): { readonly calls: readonly Call[]; readonly steps: Steps<State> } {
  return { calls: listSteps(steps).flatMap(({ calls }) => calls), steps };
}

export function listSteps<State extends object>(steps: Steps<State>): readonly RowStep<State>[] {
  return typeof steps === 'function' ? steps() : steps;
}

/** Throws if a check is written as a predicate, whose `false` would pass, or is async. */
export function requireCheckResult(result: CheckResult): void {
  const value: unknown = result;
  if (typeof value !== 'boolean' && !(value instanceof Promise)) return;
  const found = typeof value === 'boolean' ? value : 'a promise';
  throw new SuiteError(`\`check\` returned ${found}. Return undefined to pass, and a message to fail.`);
}

/** The first step of a row whose check fails. `number` and `lastCall` count from 1. */
export interface WrongStep {
  readonly number: number;
  readonly lastCall: number;
  readonly problem: Problem;
}

/** Returns the first step whose check fails, with the step's position added to its problem. */
export function locateWrongStep<State extends object>(
  steps: Steps<State>,
  initialState: State,
  outcomes: readonly CallOutcome<State>[],
): WrongStep | undefined {
  let start = 0;
  for (const [i, step] of listSteps(steps).entries()) {
    const [first] = step.calls;
    const history = outcomes.slice(0, start + step.calls.length);
    const result = step.check?.({
      ...(history.at(-1) as CallOutcome<State>),
      effects: history.slice(start).flatMap(({ effects }) => effects),
      before: { ...(outcomes[start - 1]?.state ?? initialState), ...first?.sets },
      history,
    });
    requireCheckResult(result);
    if (result !== undefined) {
      const problem: Problem = typeof result === 'string' ? { kind: '', message: result } : result;
      return {
        number: i + 1,
        lastCall: history.length,
        problem: {
          kind: problem.kind || 'wrong-step',
          message: `${step.label ?? `call ${start + 1} (${first?.call})`}: ${problem.message}`,
          details: { step: i + 1, call: first?.call, ...problem.details },
          ...(problem.wrong && { wrong: problem.wrong }),
        },
      };
    }
    start = history.length;
  }
  return undefined;
}
