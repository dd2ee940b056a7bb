import { tellCause } from '../../telling/transcript.ts';
import type { Holder } from '../holder.ts';
import { firstDifference, isAsReference } from './deeds.ts';
import { findWait } from './find-wait.ts';
import { foundAt, toldOf, type Found } from './found.ts';
import { CALLS_MAX, Trials, WORK_MAX, type Again, type Attempt, type Group, type Made } from './trials.ts';
import type { MadeCall, OwnCall } from './trying.ts';

/** What else is known of the failing thing. */
interface Around {
  /** Functions that are tried together. */
  readonly together?: readonly Group[] | undefined;
  /** Other runs of the same kind, in which the same may go wrong. */
  readonly elsewhere?: readonly Again[];
}

/**
 * Finds the call that makes a run or row fail, by trying. First the function: the same goes wrong with the reference all around it. Then the
 * call: where the reference answers that one too, all goes right. Several may help, since a later one can make up for an earlier, so the
 * last is taken. Undefined where it can't be told: better no word than a wrong one. Functions that are `together` are tried so. Two that fail only
 * together can be taken for each other: one writes something wrong into a memory of their own, and the other reads it.
 */
export async function findCause(
  holder: Holder,
  again: Again,
  { together = [], elsewhere = [] }: Around = {},
): Promise<Found | undefined> {
  const trials = new Trials(holder, again);
  const failed = await trials.make({});
  const { failure } = failed.attempt;
  if (failure === undefined) return undefined;
  const hurrying = new Trials(holder, again);
  const wait = await hurrying.asLongAsTheyGo(() => findWait(hurrying, failed, elsewhere));
  if (wait) return wait;
  const called = groupsIn(failed.calls, together);
  // Each has to be tried at least once.
  if (trials.work * (called.length + 1) > WORK_MAX) return undefined;
  const few = await leastThatFail(trials, failure, called);
  const guilty = few.areSure
    ? few
    : ((await trials.asLongAsTheyGo(() => failingElsewhere(trials, failure, few, elsewhere))) ?? few);
  const found = await findAmong(trials, failed, guilty, together);
  if (found && (showsInOwnHandler(failed, found) || (await isOnlyTheWayThere(trials, failed, called, found))))
    return undefined;
  const isAlone = guilty.areSure && guilty.groups.length === 1;
  return found && isAlone ? { ...found, cause: { ...found.cause, isAlone } } : found;
}

/**
 * Without this function, handlers that the reference doesn't have are no longer called, such as `onTimer` for a timer that it set: the mistake may as
 * well be theirs.
 */
async function isOnlyTheWayThere(
  trials: Trials,
  { ownCalls }: Made,
  called: readonly Group[],
  { cause }: Found,
): Promise<boolean> {
  if (ownCalls.length === 0) return false;
  const without = await trials.makeWith(called.filter((group) => !group.includes(cause.function)));
  const stillCalled = new Set(without.ownCalls.map((call) => call.function));
  return ownCalls.some((call) => !stillCalled.has(call.function));
}

/**
 * What comes out otherwise is the doing of a handler that the reference doesn't have, such as `onRequest`. That may only be disarmed where it
 * can't read the reference's notes.
 */
function showsInOwnHandler({ calls, ownCalls }: Made, { cause }: Found): boolean {
  const isThere = ({ during }: OwnCall): boolean =>
    during !== undefined && tellCause(during.node, during.event) === cause.event;
  return ownCalls.some(isThere) && !calls.some((call) => call.function === cause.function && isThere(call));
}

/** The call at fault among functions that spoil things, or at least whose it is. */
async function findAmong(
  trials: Trials,
  failed: Made,
  { groups, areSure }: Guilty,
  together: readonly Group[],
): Promise<Found | undefined> {
  const own = groups.flat();
  const alone = await trials.makeWith(groups);
  const suspects = (await innermost(trials, groups)).flat();
  const [only, ...more] = suspects;
  // They share a memory of their own: then a row tells best by what is seen of them where the reference does something else.
  const { attempt: reference } = await trials.makeWith([]);
  const seen = more.length > 0 ? firstOther(failed, reference, suspects) : undefined;
  if (seen) return seen;
  const mendedIn = (among: readonly string[]): Promise<Found | undefined> => {
    const functions = among.filter((name) => !together.flat().includes(name));
    const inAll = (): Promise<Found | undefined> => lastMending(trials, failed, { functions, areSure, reference });
    const amongReference = (): Promise<Found | undefined> =>
      lastMending(trials, alone, { functions, own, areSure, reference });
    // The reference finds its way best among its own kind; but several functions may share a memory in which it doesn't.
    const [first, second] = groups.length === 1 ? [amongReference, inAll] : [inAll, amongReference];
    return trials.asLongAsTheyGo(async () => (await first()) ?? second());
  };
  // Who is called may do no wrong, and only speak of things in a way that the reference doesn't know. Then it is a caller.
  const callers = own.filter((name) => !suspects.includes(name));
  const found =
    (await mendedIn(suspects)) ?? (await mendedWithout(trials, groups, suspects)) ?? (await mendedIn(callers));
  const last = failed.attempt.isError
    ? failed.calls.findLast((call) => suspects.includes(call.function))?.function
    : undefined;
  const name = areSure && more.length === 0 ? only : last;
  return found ?? (name === undefined ? undefined : { cause: { function: name } });
}

/** The functions that were called, in order of their last calls. */
function groupsIn(calls: readonly MadeCall[], together: readonly Group[]): readonly Group[] {
  const inOrder = [...new Set(calls.toReversed().map((call) => call.function))].toReversed();
  const groupOf = (name: string): Group => together.find((group) => group.includes(name)) ?? [name];
  return inOrder.filter((name, i) => !inOrder.slice(i + 1).some((later) => groupOf(name).includes(later))).map(groupOf);
}

interface Guilty {
  readonly groups: readonly Group[];
  /** Each spoils things alone. Otherwise one of them may do no wrong, and is only needed to read the notes of another. */
  readonly areSure: boolean;
}

/**
 * The functions that spoil things with the reference all around them. Where none does so alone, some share a memory in which the reference doesn't
 * find its way: then it answers for one more at a time, as long as the same goes wrong. What is called last stays longest.
 */
async function leastThatFail(trials: Trials, failure: string, groups: readonly Group[]): Promise<Guilty> {
  const failsWith = async (own: readonly Group[]): Promise<boolean> =>
    (await trials.makeWith(own)).attempt.failure === failure;
  // What the reference can't do either, as with ballots in a shape of the code's own, tells nothing of those that are alone.
  if (await failsWith([])) return { groups, areSure: groups.length === 1 };
  const guilty: Group[] = [];
  for (const group of groups) if (await failsWith([group])) guilty.push(group);
  if (guilty.length > 0)
    return {
      groups: (await trials.asLongAsTheyGo(() => onlyWithout(trials, groups, guilty))) ?? guilty,
      areSure: true,
    };
  let left = groups;
  for (const group of groups) {
    const others = left.filter((other) => other !== group);
    if (others.length > 1 && (await failsWith(others))) left = others;
  }
  return { groups: left, areSure: false };
}

/**
 * A shortened run may have kept nothing of what one function breaks with the reference all around it. Another run of the same scenario can show it,
 * if the code fails there with that function, and all goes right without it. Otherwise it may only be at odds with the reference, as over the shape of a ballot.
 */
async function failingElsewhere(
  trials: Trials,
  failure: string,
  { groups }: Guilty,
  elsewhere: readonly Again[],
): Promise<Guilty | undefined> {
  for (const again of elsewhere) {
    const failureWith = async (own: readonly Group[]): Promise<string | undefined> =>
      (await trials.make({ own: own.flat() }, again)).attempt.failure;
    if ((await failureWith([])) === failure || (await failureWith(groups)) !== failure) continue;
    const guilty: Group[] = [];
    for (const group of groups) {
      if (
        (await failureWith([group])) === failure &&
        (await failureWith(groups.filter((other) => other !== group))) === undefined
      )
        guilty.push(group);
    }
    if (guilty.length > 0) return { groups: guilty, areSure: true };
  }
  return undefined;
}

/**
 * The one without which all goes right among the code's own functions. If it is none of those that fail alone, they do no wrong: they only speak
 * of things in a way that the reference around them doesn't know.
 */
async function onlyWithout(
  trials: Trials,
  groups: readonly Group[],
  guilty: readonly Group[],
): Promise<readonly Group[] | undefined> {
  const isMendedWithout = async (group: Group): Promise<boolean> =>
    (await trials.makeWith(groups.filter((other) => other !== group))).attempt.failure === undefined;
  for (const group of guilty) if (await isMendedWithout(group)) return [group];
  const others: Group[] = [];
  for (const group of groups) if (!guilty.includes(group) && (await isMendedWithout(group))) others.push(group);
  // Where many changes help, the failure hangs by a thread, and that tells nothing.
  return others.length === 1 ? others : undefined;
}

/** Of functions that only fail together, those that call no other of them: with the reference in the caller's place, nobody calls the other. */
async function innermost(trials: Trials, groups: readonly Group[]): Promise<readonly Group[]> {
  if (groups.length < 2) return groups;
  const without = new Map<Group, Made>();
  for (const group of groups) without.set(group, await trials.makeWith(groups.filter((other) => other !== group)));
  const isCalledBy = (group: Group, caller: Group): boolean => {
    const made = without.get(caller);
    // Where an error ended it all, the other may only not have had its turn.
    return (
      caller !== group &&
      made !== undefined &&
      !made.attempt.isError &&
      !made.calls.some((call) => group.includes(call.function))
    );
  };
  const inner = groups.filter((caller) => !groups.some((group) => isCalledBy(group, caller)));
  // Where they call each other, nobody is innermost.
  return inner.length > 0 ? inner : groups;
}

/** The first call of a row that comes out otherwise than the reference's. */
function firstOther({ attempt }: Made, reference: Attempt, suspects: readonly string[]): Found | undefined {
  if (reference.failure !== undefined) return undefined;
  const difference =
    firstDifference(attempt.deeds, reference.deeds, { inSubstance: true }) ??
    firstDifference(attempt.deeds, reference.deeds);
  const name = suspects.find((one) => one === difference?.function);
  return difference && name !== undefined ? { cause: { ...toldOf(difference), function: name } } : undefined;
}

/** A function that goes wrong in many calls: without one of them the others still do, and without all of them all goes right. */
async function mendedWithout(
  trials: Trials,
  groups: readonly Group[],
  [only, ...more]: readonly string[],
): Promise<Found | undefined> {
  if (only === undefined || more.length > 0) return undefined;
  const { attempt } = await trials.makeWith(groups.filter((group) => !group.includes(only)));
  return attempt.failure === undefined ? { cause: { function: only } } : undefined;
}

interface Suspicion {
  readonly functions: readonly string[];
  readonly own?: readonly string[];
  /** Each of them spoils things alone. */
  readonly areSure: boolean;
  /** What comes of it where the reference answers for all. */
  readonly reference: Attempt;
}

/** The last call of these functions without which all goes right, and what is different then. */
async function lastMending(
  trials: Trials,
  { attempt, calls }: Made,
  { functions, own, areSure, reference }: Suspicion,
): Promise<Found | undefined> {
  if (attempt.failure === undefined) return undefined;
  const suspicious = calls.filter((call) => functions.includes(call.function)).toReversed();
  for (const call of suspicious.slice(0, CALLS_MAX)) {
    const { attempt: mended } = await trials.make({ call, ...(own && { own }) });
    // All may go right only because the reference can't read what the code has noted for itself, and so does less than it would.
    if (mended.failure !== undefined || isAsReference(attempt.deeds, mended.deeds, reference.deeds)) continue;
    // Whoever does nothing breaks nothing: that it goes right then accuses nobody.
    const difference = firstDifference(attempt.deeds, mended.deeds, {
      exceptOmissions: attempt.breaksInvariant === true,
    });
    if (!areSure && (difference?.isIdle ?? true)) continue;
    return foundAt(call, await trials.make({ watched: call, ...(own && { own }) }), difference);
  }
  return undefined;
}
