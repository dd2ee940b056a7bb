import type { NodeId, NodeProgram } from '../node/node.ts';
import { FAULT_NAME_LENGTH_MAX } from './fault.ts';
import { isSleep } from './hosted-node.ts';
import { describeAsyncCall, takeAsyncCalls, type AsyncCall } from './synchronous.ts';

/**
 * A caveat says that code did something that its task doesn't support, such as setting a timer that no handler
 * receives. That may be harmless, so a caveat never fails a test. It explains one that fails.
 */

/** The first caveat of the current step. Steps never overlap. */
let reported: string | undefined;

export function reportCaveat(caveat: string): void {
  reported ??= caveat;
}

export function checkTimer(name: string, node: NodeId, { handlesTimer }: NodeProgram<object>): void {
  if (handlesTimer && !handlesTimer(name, node) && !isSleep(name))
    reportCaveat(
      `No handler receives the timer “${name.slice(0, FAULT_NAME_LENGTH_MAX)}” in this task: wait with ctx.after instead.`,
    );
}

/** Collects one node's caveats. */
export class CaveatFinder {
  #unfinishedCalls: readonly AsyncCall[] = [];

  /** Returns the step's first caveat. `isWriting` says whether the node has a pending write. */
  endStep(isWriting: boolean): string | undefined {
    const newCalls = takeAsyncCalls();
    let caveat = reported;
    reported = undefined;
    if (newCalls.length === 0 && this.#unfinishedCalls.length === 0) return caveat;
    const calls = [...this.#unfinishedCalls, ...newCalls];
    for (const call of calls) caveat ??= describeAsyncCall(call, isWriting);
    this.#unfinishedCalls = isWriting ? calls.filter(({ outcome }) => outcome === undefined) : [];
    return caveat;
  }
}
