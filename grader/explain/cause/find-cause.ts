import { formatTrigger } from '../transcript/describe-event.ts';
import type { CodeHost } from '../../harness/cluster/code-host.ts';
import { isRecord } from '../../harness/kernel/plain.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import { firstDifference, matchesReference } from './compare-steps.ts';
import { compareTimers, describeFaultyCall, toCauseFields, type CauseSearchResult } from './describe-cause.ts';
import { findFaultyEvent } from '../faulty-event.ts';
import { findHarmfulWait } from './find-wait.ts';
import {
  CALLS_MAX,
  Trials,
  WORK_MAX,
  type Reproducer,
  type RerunOutcome,
  type FunctionGroup,
  type TrialResult,
} from './trials.ts';
import { isSameCall, type TrialCall, type ExtraHandlerCall } from './trial-code-host.ts';

/** A whole test also repeats the suite's own work, which the budget doesn't count, so fewer of its calls are tried. */
const WHOLE_TEST_CALLS_MAX = 4;

interface CauseSearchOptions {
  /** Groups of functions that must be replaced with the reference solution's as a whole. */
  readonly functionGroups?: readonly FunctionGroup[] | undefined;
  /** Other runs of the same scenario, which may show the same failure. */
  readonly otherRuns?: readonly Reproducer[];
}

/**
 * Finds the call that makes a run or table-test row fail, by trials: reruns with some of the submission replaced by the
 * reference solution.
 * 1. Find the function that causes the same failure when all others are the reference's.
 * 2. Find the last call of that function whose replacement fixes the failure.
 *
 * The last is chosen because a later call can compensate for an earlier one. Returns undefined if the result is
 * inconclusive, because a wrong hint is worse than none. Limitation: if one function writes bad private data and
 * another reads it, either may be blamed.
 */
export async function findCause(
  host: CodeHost,
  reproduce: Reproducer,
  options: CauseSearchOptions = {},
): Promise<CauseSearchResult | undefined> {
  const trials = new Trials(host, reproduce);
  const failed = await trials.run({});
  const found = await searchForCause(trials, new Trials(host, reproduce), failed, options);
  const faultyEvent = found && findFaultyEvent(found.cause, failed.outcome.run);
  return found && { ...found, ...(faultyEvent !== undefined && { faultyEvent }) };
}

/** `waitTrials` gives the search for a harmful wait a budget of its own. */
async function searchForCause(
  trials: Trials,
  waitTrials: Trials,
  failed: TrialResult,
  { functionGroups = [], otherRuns = [] }: CauseSearchOptions,
): Promise<CauseSearchResult | undefined> {
  const { failure } = failed.outcome;
  if (failure === undefined) return undefined;
  const harmfulWait = await waitTrials.withinBudget(() => findHarmfulWait(waitTrials, failed, otherRuns));
  if (harmfulWait) return harmfulWait;
  const called = calledGroups(failed.calls, functionGroups);
  // Give up unless the budget allows at least one trial per group.
  if (trials.work * (called.length + 1) > WORK_MAX) return undefined;
  const minimal = await findMinimalFailingGroups(trials, failure, called);
  const culprits = minimal.eachFailsAlone
    ? minimal
    : ((await trials.withinBudget(() => isolateInOtherRuns(trials, failure, minimal, otherRuns))) ?? minimal);
  const found = await findFaultyCall(trials, failed, culprits, functionGroups);
  if (found && (arisesInExtraHandler(failed, found) || (await triggersExtraHandler(trials, failed, called, found))))
    return undefined;
  const isAlone = culprits.eachFailsAlone && culprits.groups.length === 1;
  const isGrouped = functionGroups.flat().some((name) => name === found?.cause.function);
  return found && { ...found, cause: { ...found.cause, ...(isAlone && { isAlone }), ...(isGrouped && { isGrouped }) } };
}

/**
 * Whether replacing the suspect also stops calls to a handler that the reference lacks, such as `onTimer`.
 * If so, the bug could equally be in that handler.
 */
async function triggersExtraHandler(
  trials: Trials,
  { extraHandlerCalls }: TrialResult,
  called: readonly FunctionGroup[],
  { cause }: CauseSearchResult,
): Promise<boolean> {
  if (extraHandlerCalls.length === 0) return false;
  const without = await trials.runWithOnly(called.filter((group) => !group.includes(cause.function)));
  const stillCalled = new Set(without.extraHandlerCalls.map((call) => call.function));
  return extraHandlerCalls.some((call) => !stillCalled.has(call.function));
}

/**
 * Whether the difference arises in a handler that the reference lacks, such as `onRequest`. Replacing the suspect may
 * merely have disabled that handler, which can't read the reference's private data.
 */
function arisesInExtraHandler({ calls, extraHandlerCalls }: TrialResult, { cause }: CauseSearchResult): boolean {
  const isAtCauseEvent = ({ during }: ExtraHandlerCall): boolean =>
    during !== undefined && formatTrigger(during.node, during.event) === cause.event;
  return (
    extraHandlerCalls.some(isAtCauseEvent) &&
    !calls.some((call) => call.function === cause.function && isAtCauseEvent(call))
  );
}

/** Finds the faulty call among the suspected functions or, failing that, just the function. */
async function findFaultyCall(
  trials: Trials,
  failed: TrialResult,
  { groups, eachFailsAlone }: Suspects,
  functionGroups: readonly FunctionGroup[],
): Promise<CauseSearchResult | undefined> {
  const fromSubmission = groups.flat();
  const alone = await trials.runWithOnly(groups);
  const suspects = (await findInnermostGroups(trials, groups)).flat();
  const [only, ...rest] = suspects;
  // Several suspects share private data. In a table test, blame the first whose visible behaviour differs from the
  // reference's.
  const { outcome: reference } = await trials.runWithOnly([]);
  const divergence = rest.length > 0 ? findFirstDivergentCall(failed, reference, suspects) : undefined;
  // A group's functions may differ from the reference in harmless ways, so there a trial counts for more.
  if (divergence && !functionGroups.flat().includes(divergence.cause.function)) return divergence;
  const findFixIn = (among: readonly string[]): Promise<CauseSearchResult | undefined> => {
    const search = {
      functions: among,
      grouped: functionGroups.flat(),
      eachFailsAlone,
      reference,
      failed: failed.outcome,
    };
    const searchInSubmission = (): Promise<CauseSearchResult | undefined> => findLastFixingCall(trials, failed, search);
    const searchInReference = (): Promise<CauseSearchResult | undefined> =>
      findLastFixingCall(trials, alone, { ...search, fromSubmission });
    // A lone suspect is best tested among reference functions. Several suspects may share data that the reference can't
    // read.
    const [first, second] =
      groups.length === 1 ? [searchInReference, searchInSubmission] : [searchInSubmission, searchInReference];
    return trials.withinBudget(async () => (await first()) ?? second());
  };
  // The callee may be correct and merely use a format that the reference lacks, so try its callers too.
  const callers = fromSubmission.filter((name) => !suspects.includes(name));
  const found =
    (await findFixIn(suspects)) ??
    divergence ??
    (await findFixingFunction(trials, groups, suspects)) ??
    (await findFixIn(callers));
  const last = failed.outcome.isError
    ? failed.calls.findLast((call) => suspects.includes(call.function))?.function
    : undefined;
  const name = eachFailsAlone && rest.length === 0 ? only : last;
  return found ?? (name === undefined ? undefined : { cause: { function: name } });
}

/** Returns the groups of the functions that were called, ordered by their last call. */
function calledGroups(calls: readonly TrialCall[], functionGroups: readonly FunctionGroup[]): readonly FunctionGroup[] {
  const inOrder = [...new Set(calls.toReversed().map((call) => call.function))].toReversed();
  const groupOf = (name: string): FunctionGroup => functionGroups.find((group) => group.includes(name)) ?? [name];
  return inOrder.filter((name, i) => !inOrder.slice(i + 1).some((later) => groupOf(name).includes(later))).map(groupOf);
}

interface Suspects {
  readonly groups: readonly FunctionGroup[];
  /**
   * Whether each group causes the failure on its own. Otherwise one may be correct and only needed to read another's
   * private data.
   */
  readonly eachFailsAlone: boolean;
}

/**
 * Finds the groups that cause the failure when all other functions are the reference's. If none does, some must share
 * private data: groups are then replaced one at a time while the failure persists, the most recently called last.
 */
async function findMinimalFailingGroups(
  trials: Trials,
  failure: string,
  groups: readonly FunctionGroup[],
): Promise<Suspects> {
  const failsWith = async (fromSubmission: readonly FunctionGroup[]): Promise<boolean> =>
    (await trials.runWithOnly(fromSubmission)).outcome.failure === failure;
  // If the reference fails too, for example on ballots in the submission's format, testing groups alone proves nothing.
  if (await failsWith([])) return { groups, eachFailsAlone: groups.length === 1 };
  const culprits: FunctionGroup[] = [];
  for (const group of groups) if (await failsWith([group])) culprits.push(group);
  if (culprits.length > 0)
    return {
      groups: (await trials.withinBudget(() => findSoleFixingGroup(trials, groups, culprits))) ?? culprits,
      eachFailsAlone: true,
    };
  let remaining = groups;
  for (const group of groups) {
    const others = remaining.filter((other) => other !== group);
    if (others.length > 1 && (await failsWith(others))) remaining = others;
  }
  return { groups: remaining, eachFailsAlone: false };
}

/**
 * Looks for a group that fails alone in other runs of the scenario, since shrinking may have removed the evidence. The
 * submission must also pass with just that group replaced; otherwise the group may only be incompatible with the
 * reference.
 */
async function isolateInOtherRuns(
  trials: Trials,
  failure: string,
  { groups }: Suspects,
  otherRuns: readonly Reproducer[],
): Promise<Suspects | undefined> {
  for (const reproduce of otherRuns) {
    const failureWith = async (fromSubmission: readonly FunctionGroup[]): Promise<string | undefined> =>
      (await trials.run({ own: fromSubmission.flat() }, reproduce)).outcome.failure;
    if ((await failureWith([])) === failure || (await failureWith(groups)) !== failure) continue;
    const culprits: FunctionGroup[] = [];
    for (const group of groups) {
      if (
        (await failureWith([group])) === failure &&
        (await failureWith(groups.filter((other) => other !== group))) === undefined
      )
        culprits.push(group);
    }
    if (culprits.length > 0) return { groups: culprits, eachFailsAlone: true };
  }
  return undefined;
}

/**
 * Returns the one group whose replacement fixes the submission. If it is not among `culprits`, the groups that fail
 * alone, then those are merely incompatible with the reference.
 */
async function findSoleFixingGroup(
  trials: Trials,
  groups: readonly FunctionGroup[],
  culprits: readonly FunctionGroup[],
): Promise<readonly FunctionGroup[] | undefined> {
  const isFixedWithout = async (group: FunctionGroup): Promise<boolean> =>
    (await trials.runWithOnly(groups.filter((other) => other !== group))).outcome.failure === undefined;
  for (const group of culprits) if (await isFixedWithout(group)) return [group];
  const others: FunctionGroup[] = [];
  for (const group of groups) if (!culprits.includes(group) && (await isFixedWithout(group))) others.push(group);
  // If several replacements help, the failure is too fragile to be evidence.
  return others.length === 1 ? others : undefined;
}

/**
 * Returns the groups that call none of the others. A group counts as a caller if replacing it stops all calls to
 * another.
 */
async function findInnermostGroups(
  trials: Trials,
  groups: readonly FunctionGroup[],
): Promise<readonly FunctionGroup[]> {
  if (groups.length < 2) return groups;
  const without = new Map<FunctionGroup, TrialResult>();
  for (const group of groups) without.set(group, await trials.runWithOnly(groups.filter((other) => other !== group)));
  const isCalledBy = (group: FunctionGroup, caller: FunctionGroup): boolean => {
    const result = without.get(caller);
    // After an error, the run may simply have ended before the other group was called.
    return (
      caller !== group &&
      result !== undefined &&
      !result.outcome.isError &&
      !result.calls.some((call) => group.includes(call.function))
    );
  };
  const inner = groups.filter((caller) => !groups.some((group) => isCalledBy(group, caller)));
  // With mutual calls there is no innermost group.
  return inner.length > 0 ? inner : groups;
}

/** Returns the first call of a table-test row that differs from the reference's, if it is a call of a suspect. */
function findFirstDivergentCall(
  { outcome }: TrialResult,
  reference: RerunOutcome,
  suspects: readonly string[],
): CauseSearchResult | undefined {
  if (reference.failure !== undefined) return undefined;
  const difference =
    firstDifference(outcome.steps, reference.steps, { ignoreAllowedDifferences: true }) ??
    firstDifference(outcome.steps, reference.steps);
  const name = suspects.find((one) => one === difference?.function);
  if (!difference || name === undefined) return undefined;
  const { callNumber: number } = difference;
  return {
    cause: { ...toCauseFields(difference), function: name, ...(number !== undefined && { call: { number, nth: 1 } }) },
  };
}

/**
 * Blames a sole suspect if replacing all its calls fixes the failure. Covers functions that are wrong in several calls.
 */
async function findFixingFunction(
  trials: Trials,
  groups: readonly FunctionGroup[],
  [only, ...rest]: readonly string[],
): Promise<CauseSearchResult | undefined> {
  if (only === undefined || rest.length > 0) return undefined;
  const { outcome } = await trials.runWithOnly(groups.filter((group) => !group.includes(only)));
  return outcome.failure === undefined ? { cause: { function: only } } : undefined;
}

/** The reference computes NaN only from data in the submission's own format, which may well be correct. */
function misreadsData(failed: RerunOutcome, trial: RerunOutcome): boolean {
  return firstDifference(failed.steps, trial.steps)?.otherHasNaN ?? false;
}

/**
 * Whether the reference has stored a row's call under keys that the submission never uses. The submission's later calls
 * then don't learn of that call, and may pass by chance.
 */
function hidesData(failed: RerunOutcome, trial: RerunOutcome, { rowCall }: TrialCall): boolean {
  const known = new Set(failed.steps.flatMap(({ before, after }) => [...nestedKeysOf(before), ...nestedKeysOf(after)]));
  return trial.steps.some(
    ({ callNumber, after }) => callNumber === rowCall && nestedKeysOf(after).some((key) => !known.has(key)),
  );
}

function nestedKeysOf(state: StateCopy): readonly string[] {
  return Object.entries(state).flatMap(([field, value]) =>
    isRecord(value) ? Object.keys(value).map((key) => `${field}.${key}`) : [],
  );
}

/** Whether the run is a liveness failure that is too long to rerun for each suspect call within the budget. */
function isLongStall({ run }: RerunOutcome): boolean {
  return run?.broken?.isInvariant === false && run.handled * CALLS_MAX > WORK_MAX;
}

interface CallSearch {
  readonly functions: readonly string[];
  /** The functions that share private data with the others of their group. */
  readonly grouped: readonly string[];
  /** The functions that keep the submission's code. Defaults to all. */
  readonly fromSubmission?: readonly string[];
  readonly eachFailsAlone: boolean;
  /** The outcome when the reference handles every call. */
  readonly reference: RerunOutcome;
  /** The outcome when the submission handles every call. */
  readonly failed: RerunOutcome;
}

/** Finds the last call of `functions` whose replacement fixes the failure, and the difference that it makes. */
async function findLastFixingCall(
  trials: Trials,
  { outcome, calls }: TrialResult,
  { functions, grouped, fromSubmission, eachFailsAlone, reference, failed }: CallSearch,
): Promise<CauseSearchResult | undefined> {
  if (outcome.failure === undefined) return undefined;
  if (outcome.run?.exceeded || isLongStall(outcome)) return undefined;
  const suspicious = calls.filter((call) => functions.includes(call.function)).toReversed();
  // Only a rerun of a whole test has no steps.
  const callsMax = outcome.steps.length === 0 ? WHOLE_TEST_CALLS_MAX : CALLS_MAX;
  for (const call of suspicious.slice(0, callsMax)) {
    const { outcome: patched, calls: patchedCalls } = await trials.run({
      call,
      ...(fromSubmission && { own: fromSubmission }),
    });
    // The trial may pass only because the reference can't read the submission's private data and so does less than
    // usual.
    if (patched.failure !== undefined || matchesReference(outcome.steps, patched.steps, reference.steps)) continue;
    // Doing nothing violates no invariant, so a fix by inaction is no evidence.
    const difference = firstDifference(outcome.steps, patched.steps, {
      ignoreOmissions: outcome.breaksInvariant === true,
    });
    if (!eachFailsAlone && (difference?.otherDoesLess ?? true)) continue;
    // Without its group's data, the reference may do less than it should. So it must also do less in a run of its own.
    const mayLackData = grouped.includes(call.function) && (difference?.otherDoesLess ?? true);
    if (mayLackData && !matchesReference(patched.steps, outcome.steps, reference.steps)) continue;
    if (misreadsData(outcome, patched)) continue;
    if (!outcome.run && difference?.callNumber !== call.rowCall && hidesData(outcome, patched, call)) continue;
    const watched = await trials.run({ watched: call, ...(fromSubmission && { own: fromSubmission }) });
    const replaced = patchedCalls.find((other) => isSameCall(other, call));
    const differsInCall = difference?.node === call.during?.node && difference?.stepNumber === call.during?.stepNumber;
    const timers = outcome.run && replaced && !differsInCall ? compareTimers(call, replaced) : undefined;
    const found = describeFaultyCall(failed, call, watched, timers ? undefined : difference);
    return { ...found, cause: { ...found.cause, ...timers } };
  }
  return undefined;
}
