import type { Action } from '../../harness/trace/action-of.ts';
import { actionOfDeviation, type Cause, type Deviation } from '../findings.ts';
import type { Execution } from '../recorder/recording.ts';

/**
 * A cause is described from a trial in which other functions may be the reference's. Removes its sentences about the
 * submission if the `executions` of that call, in the submission's own run, contradict them.
 */
export function confirmCause(cause: Cause, executions: readonly Pick<Execution, 'changes' | 'actions'>[]): Cause {
  const isChanged = ({ field }: Deviation): boolean =>
    executions.some(({ changes }) => changes.some(({ path }) => path[0] === field));
  const isContradicted = (deviation: Deviation): boolean => {
    const { kind, changed } = deviation;
    if (kind === 'state') return changed === false && isChanged(deviation);
    const missing = kind === 'missing-effect' ? actionOfDeviation(deviation) : undefined;
    if (!missing) return false;
    return executions.some(({ actions }) => actions.some((action) => isAlike(action, missing)));
  };
  const { deviations = [] } = cause;
  const { missing: _missing, ...withoutMissing } = cause;
  const { did: _did, should: _should, contrasts: _contrasts, ...withoutSentences } = withoutMissing;
  if (deviations.some(isContradicted)) return withoutSentences;
  // The code may have set the field to another value, or too late for a write to disk.
  return deviations.some(isChanged) ? withoutMissing : cause;
}

function isAlike(a: Action, b: Action): boolean {
  return a.kind === b.kind && ['type', 'to', 'index'].every((name) => a.with[name] === b.with[name]);
}
