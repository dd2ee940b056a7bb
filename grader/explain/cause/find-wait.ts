import { firstDifference } from './compare-steps.ts';
import { describeFaultyCall, type CauseSearchResult } from './describe-cause.ts';
import { CALLS_MAX, type Reproducer, type RerunOutcome, type TrialResult, type Trials } from './trials.ts';
import type { TrialCall } from './trial-code-host.ts';

const HARMFUL_WAIT = {
  isWait: true,
  did: 'waits for a write, while other events are handled',
  should: 'acts before it waits, or checks again afterwards',
  deviations: [],
  contrasts: [],
} as const;

/**
 * Finds a call that fails because it awaits a disk write: a rerun passes if the call continues immediately.
 * Substituting the reference solution can't show this, because its different writes invalidate the schedule and it
 * can't read the submission's private data. `otherRuns` are unshrunk runs of the same scenario.
 */
export async function findHarmfulWait(
  trials: Trials,
  { outcome, calls }: TrialResult,
  otherRuns: readonly Reproducer[],
): Promise<CauseSearchResult | undefined> {
  // Skipping any wait might fix a liveness failure, so only safety violations and errors qualify.
  if (otherRuns.length === 0 || !(outcome.breaksInvariant ?? outcome.isError)) return undefined;
  const waiting = calls.filter(({ mayWait }) => mayWait).toReversed();
  const fixing: string[] = [];
  for (const name of new Set(waiting.map((call) => call.function)))
    if (await fixesAllRuns(trials, name, otherRuns)) fixing.push(name);
  const [only, ...rest] = fixing;
  if (only === undefined || rest.length > 0) return undefined;
  return findLastFixingCall(trials, outcome, waiting.filter((call) => call.function === only).slice(0, CALLS_MAX));
}

/** Checks the other runs too, because skipping a wait can fix a fragile shrunk run by chance. */
async function fixesAllRuns(trials: Trials, skipWaitFor: string, otherRuns: readonly Reproducer[]): Promise<boolean> {
  for (const reproduce of [undefined, ...otherRuns])
    if ((await trials.run({ skipWaitFor }, reproduce)).outcome.failure !== undefined) return false;
  return true;
}

async function findLastFixingCall(
  trials: Trials,
  failed: RerunOutcome,
  latestFirst: readonly TrialCall[],
): Promise<CauseSearchResult | undefined> {
  let latest: CauseSearchResult | undefined;
  for (const call of latestFirst) {
    const { outcome: patched } = await trials.run({ skipWaitFor: call });
    if (patched.failure !== undefined) continue;
    // Rerun the original failure to record this call's actions.
    const watched = await trials.run({ watched: call });
    const { cause, ...rest } = describeFaultyCall(
      failed,
      call,
      watched,
      firstDifference(watched.outcome.steps, patched.steps),
    );
    const found = { ...rest, cause: { ...cause, ...HARMFUL_WAIT } };
    // Another call's wait may only have made room for the one that changes the state too late.
    const kinds = watched.actions.map(({ kind }) => kind);
    if (kinds.includes('meanwhile') && kinds.lastIndexOf('change') > kinds.indexOf('meanwhile')) return found;
    latest ??= found;
  }
  return latest;
}
