import type { Symptom } from '../../../harness/protocol/later-code.ts';
import { counterexampleOf } from '../../../grading/results/counterexample.ts';
import { firstOpenStep } from '../../../grading/results/current-step.ts';
import type { TaskResult } from '../../../grading/results/model.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { formatList } from '../../../base/text/format-list.ts';

const SYMPTOMS: Readonly<Record<Symptom['kind'], string>> = {
  'throws-on-entries': 'fails while it handles log entries',
  'fails-on-snapshot': 'fails while it handles a snapshot',
  'snapshot-differs': 'has a different snapshot in each of the two runs',
  'result-after-snapshot': 'computed its result after it had installed a snapshot',
  'repeated-snapshots': 'keeps getting snapshots from the leader',
  'needs-discarded-entry': 'needs an entry that the leader has discarded',
};

/** Says how the failure of an earlier step's test relates to the blamed step or the one reached before, or is empty. */
export function describeSetback(result: TaskResult): string {
  const { reachedStep, steps = [] } = result;
  const { step, failure } = counterexampleOf(result) ?? {};
  const symptom = failure?.laterCode?.symptom;
  if (result.blamedStep !== undefined && symptom)
    return escapeText(`This test belongs to step ${step}, but ${symptom.node} ${SYMPTOMS[symptom.kind]}.`);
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
  const noun = called.length === 1 ? 'function' : 'functions';
  return escapeText(
    `${opening} This failure runs the ${noun} ${formatList(called)} from step ${reachedStep}. Either your change is wrong, or it has exposed an older bug${isKnown ? ` in ${only} or its helpers` : ''}.`,
  );
}
