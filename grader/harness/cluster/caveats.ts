import type { NodeId, NodeProgram } from '../node/node.ts';
import { FAULT_NAME_LENGTH_MAX } from './code-error.ts';
import { isSleep, type Caveat } from './hosted-node.ts';
import { describeAsyncCall, takeAsyncCalls, type AsyncCall } from './async-calls.ts';

// A caveat, such as a timer that no handler receives, never fails a test. It is shown if the test fails anyway.

/** The first caveat of the current step or call. One variable is enough, because steps and calls never overlap. */
let reported: Caveat | undefined;

export function reportCaveat(caveat: Caveat): void {
  reported ??= caveat;
}

/** Returns and clears the pending caveat: a warning that the code uses something that its task doesn't support. */
export function takeCaveat(): Caveat | undefined {
  const caveat = reported;
  reported = undefined;
  return caveat;
}

/** Returns the result of a call, and throws if it is a promise. */
export function requireSynchronous(name: string, result: unknown): unknown {
  if (!(result instanceof Promise)) return result;
  // The error below ends the test, so a later rejection must not be blamed on another call.
  result.catch(() => undefined);
  const text = `${name} returned a promise, but must not be async.`;
  reportCaveat({ text, function: name, asyncFunction: name });
  throw new TypeError(text);
}

export function checkTimer(name: string, node: NodeId, { handlesTimer }: NodeProgram<object>): void {
  if (!handlesTimer || handlesTimer(name, node) || isSleep(name)) return;
  const shownName = name.slice(0, FAULT_NAME_LENGTH_MAX);
  reportCaveat({ text: `No handler receives the timer “${shownName}” in this task: wait with ctx.after instead.` });
}

/** Collects one node's caveats. */
export class CaveatFinder {
  #unfinishedCalls: readonly AsyncCall[] = [];

  /** Returns the step's first caveat. `isWriting` says whether the node has a pending write. */
  endStep(isWriting: boolean): Caveat | undefined {
    const newCalls = takeAsyncCalls();
    let caveat = takeCaveat();
    if (newCalls.length === 0 && this.#unfinishedCalls.length === 0) return caveat;
    const calls = [...this.#unfinishedCalls, ...newCalls];
    for (const call of calls) caveat ??= describeAsyncCall(call, isWriting);
    this.#unfinishedCalls = isWriting ? calls.filter(({ outcome }) => outcome === undefined) : [];
    return caveat;
  }
}
