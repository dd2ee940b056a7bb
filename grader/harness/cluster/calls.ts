/**
 * Numbers the calls into the code under test, for debugging. Runs are deterministic, so a call that violates a rule has
 * the same number in the next run. Only active while an observer is set.
 */

import { wrapModuleFunctions, type Callable, type Module } from './wrap-functions.ts';

/** The call before which the debugger should stop. */
export interface Breakpoint {
  /** The call's 1-based number within the process. */
  readonly call: number;
  /**
   * True if this is the first call of the failing step. False if that step made no call, and this is the first call of
   * the latest step that did.
   */
  readonly isExact: boolean;
}

/**
 * Runs before each call. `isFirst` marks the first call of a step. May return an interceptor that performs the call.
 */
export type CallObserver = (
  call: number,
  isFirst: boolean,
) => ((original: Callable, self: unknown, args: unknown[]) => unknown) | undefined;

/** One step (a node handling one event), with the number of its first call. */
interface Step {
  first?: number;
}

let observer: CallObserver | undefined;
let callCount = 0;
/** The running step, or the step whose effects are being emitted. */
let step: Step = {};
/** The first call of the latest step that made any. */
let lastFirstCall: number | undefined;
/** The step that produced each effect. An effect may be emitted later, after waiting for a write. */
const origins = new WeakMap<object, Step>();

export function watchCalls(callObserver: CallObserver): void {
  observer = callObserver;
}

/** Wraps each of the module's exported functions to count its calls. */
export function countModuleCalls(module: Module): Module {
  return wrapModuleFunctions(module, countCalls);
}

function countCalls(original: Callable): Callable {
  return function (this: unknown, ...args) {
    callCount += 1;
    const isFirst = step.first === undefined;
    if (isFirst) lastFirstCall = step.first = callCount;
    const interceptor = observer?.(callCount, isFirst);
    return interceptor ? interceptor(original, this, args) : original.apply(this, args);
  };
}

/** Returns undefined if no observer is set. */
export function numberOfNextCall(): number | undefined {
  return observer && callCount + 1;
}

/** Marks the start of a step. Call it before running the code under test. */
export function beginStep(): void {
  if (observer) step = {};
}

/** Remembers that the current step produced this effect, for `restoreStepOf`. Returns the effect unchanged. */
export function trackOriginStep<T extends object>(effect: T): T {
  if (observer) origins.set(effect, step);
  return effect;
}

/** Makes the step that produced `effect` current, so that a violation is attributed to it. */
export function restoreStepOf(effect: object): void {
  if (observer) step = origins.get(effect) ?? step;
}

/** Returns the breakpoint for the current step, to be spread into a failure. Empty unless debugging. */
export function currentBreakpoint(): { readonly stopBefore?: Breakpoint } {
  const call = step.first ?? lastFirstCall;
  return observer && call !== undefined ? { stopBefore: { call, isExact: step.first !== undefined } } : {};
}
