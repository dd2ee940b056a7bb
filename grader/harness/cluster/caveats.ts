import type { NodeId, NodeProgram } from '../node/node.ts';
import { FAULT_NAME_LENGTH_MAX } from './code-error.ts';
import { wrapModuleFunctions, type Callable, type Module } from './wrap-functions.ts';
import { isSleep, type Caveat } from './hosted-node.ts';
import { valueAt } from './script-step.ts';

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

/** A call of an async function that its contract declares synchronous. */
export interface AsyncCall {
  readonly name: string;
  isAwaited: boolean;
  outcome?: 'value' | 'nothing';
}

/** The calls in the current step. Steps never overlap. */
let calls: AsyncCall[] = [];

function takeAsyncCalls(): readonly AsyncCall[] {
  if (calls.length === 0) return calls;
  const taken = calls;
  calls = [];
  return taken;
}

/** Records the calls of each async function listed in `names`, including calls from within the module. */
export function trackAsyncCalls(module: Module, names: readonly string[]): Module {
  const tracked = names.filter((name) => isAsyncFunction(valueAt(module, name)));
  if (tracked.length === 0) return module;
  return wrapModuleFunctions(module, (original, name) => (tracked.includes(name) ? track(original, name) : original));
}

function isAsyncFunction(value: unknown): boolean {
  return Object.prototype.toString.call(value) === '[object AsyncFunction]';
}

function track(original: Callable, name: string): Callable {
  return function (this: unknown, ...args) {
    const call: AsyncCall = { name, isAwaited: false };
    calls.push(call);
    const promise = (original.apply(this, args) as Promise<unknown>).then(
      (result) => {
        call.outcome = result === undefined ? 'nothing' : 'value';
        return result;
      },
      (thrown: unknown) => {
        call.outcome = 'nothing';
        throw thrown;
      },
    );
    // `await`, `then` and `Promise.all` all read a promise's constructor.
    return Object.defineProperty(promise, 'constructor', {
      get: () => {
        call.isAwaited = true;
        return Promise;
      },
    });
  };
}

/**
 * Returns a caveat if the call's result wasn't awaited, or if the call is still suspended. A suspended call is harmless
 * while a write is pending (`isWriting`).
 */
function describeAsyncCall({ name, isAwaited, outcome }: AsyncCall, isWriting: boolean): Caveat | undefined {
  if (outcome === 'value' && !isAwaited)
    return {
      text: `${name} must not be async: its caller got a promise instead of the result, and did not await it.`,
      function: name,
      asyncFunction: name,
    };
  if (outcome === undefined && !isWriting)
    return {
      text: `${name} must not be async: it awaits a promise, but in this task it must finish synchronously.`,
      asyncFunction: name,
    };
  return undefined;
}
