import { counterexampleOf } from '../../results/counterexample.ts';
import { firstOpenStep } from '../../results/current-step.ts';
import type { TaskResult } from '../../results/model.ts';
import { escapeText } from '../../support/escape.ts';
import { formatList } from '../../support/format-list.ts';

/** Says how the failure of a step that used to pass relates to the step that the learner had reached, or is empty. */
export function describeSetback(result: TaskResult): string {
  const { reachedStep, steps = [] } = result;
  const failure = counterexampleOf(result)?.failure;
  if (reachedStep === undefined || !failure) return '';
  const passed = `Step ${firstOpenStep(result)} passed before`;
  const functions = steps[reachedStep - 1]?.functions;
  if (!functions) return `${passed}.`;
  const opening = `${passed}, and you had reached step ${reachedStep}.`;
  const { path } = failure;
  const called = functions.filter((name) => path && !path.uncalled.includes(name));
  if (called.length === 0) return opening;
  // With several calls, the older bug may be in any of them.
  const [only, ...others] = new Set(path?.calls.flatMap((call) => call.functions));
  const isKnown = failure.example && only !== undefined && others.length === 0 && !functions.includes(only);
  return escapeText(
    `${opening} This failure runs that step’s ${formatList(called)}. Either your change is wrong, or it has exposed an older bug${isKnown ? ` in ${only} or its helpers` : ''}.`,
  );
}
