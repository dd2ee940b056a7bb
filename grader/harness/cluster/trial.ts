import type { Context } from '../node/node.ts';
import { withOverrides } from '../node/context-overrides.ts';
import { numberOfNextCall } from './calls.ts';
import type { CallRecorder } from './call-recorder.ts';
import { wrapModuleFunctions, type Callable, type Module } from './wrap-functions.ts';
import { NodeContext } from './node-context.ts';
import type { RecordedCall, Trial } from './trial-data.ts';

/**
 * Fault localization by trials: a failing run is replayed with some calls delegated to the reference solution. If the
 * run then passes, those calls are at fault. This file intercepts the calls; the test suite chooses which to delegate.
 */

/** Counts, records and routes one node's calls during a trial, until the node crashes. */
export class TrialCalls {
  readonly #trial: Trial;
  readonly #recorder: CallRecorder | undefined;
  /** Maps each context with an instant `persist` to its original, so that nested calls don't inherit the change. */
  readonly #originalContexts = new Map<unknown, Context>();
  #callCount = 0;
  /** Calls since the last `take`, in order. */
  #calls: RecordedCall[] = [];

  constructor(trial: Trial, recorder?: CallRecorder) {
    this.#trial = trial;
    this.#recorder = recorder;
  }

  /** Counts a call and returns whether to delegate it to the reference. */
  shouldDelegate(name: string): boolean {
    const number = numberOfNextCall();
    this.#calls.push({ function: name, ...(number !== undefined && { number }) });
    // `own` lists the functions that keep the learner's code, and `call` is the number of one call to delegate anyway.
    const { own, call } = this.#trial;
    return call === this.#callCount++ || (own !== undefined && !own.includes(name));
  }

  /** Records a call to a function that the reference lacks. */
  recordExtraHandler(name: string): void {
    this.#calls.push({ function: name, isOwn: true });
  }

  /** Performs the most recently counted call with the learner's code. */
  invoke(call: (args: unknown[]) => unknown, args: readonly unknown[]): unknown {
    const at = this.#calls.length - 1;
    const recorded = this.#calls[at] as RecordedCall;
    // `hurried` selects a function or call for which `ctx.persist()` resolves immediately.
    const skipsWait = this.#trial.hurried === recorded.function || this.#trial.hurried === this.#callCount - 1;
    const callArgs = args
      .map((arg) => this.#originalContexts.get(arg) ?? arg)
      .map((arg) => (skipsWait && arg instanceof NodeContext ? this.#withInstantPersist(arg) : arg));
    const result = this.#recordIfSelected(() => call(callArgs));
    if (result instanceof Promise) this.#calls[at] = { ...recorded, mayWait: true };
    return result;
  }

  #withInstantPersist(ctx: Context): Context {
    const instant = withOverrides(ctx, { persist: () => Promise.resolve(void ctx.persist()) });
    this.#originalContexts.set(instant, ctx);
    return instant;
  }

  /** Runs the call, recording its actions if the trial selects it. */
  #recordIfSelected(call: () => unknown): unknown {
    const recorder = this.#recorder;
    if (!recorder || this.#callCount - 1 !== this.#trial.watched) return call();
    recorder.begin();
    const end = (): void => recorder.end();
    const result = call();
    if (result instanceof Promise) result.then(end, end);
    else end();
    return result;
  }

  take(): readonly RecordedCall[] {
    const calls = this.#calls;
    this.#calls = [];
    return calls;
  }
}

/** The calls of the node that is currently stepping. Steps never overlap. */
let activeCalls: TrialCalls | undefined;

export function setActiveTrialCalls(calls: TrialCalls | undefined): void {
  activeCalls = calls;
}

/**
 * Matches optional handlers, which the reference may lack. Other extra functions are helpers and count as part of their
 * caller.
 */
const HANDLER = /^on[A-Z]/;

function wrapExtraHandler(original: Callable, name: string): Callable {
  return function (this: unknown, ...args: unknown[]): unknown {
    activeCalls?.recordExtraHandler(name);
    return original.apply(this, args);
  };
}

/** Wraps the module's functions so that the active trial can delegate calls to the reference. */
export function trialModule(module: Module, reference: Module): Module {
  return wrapModuleFunctions(module, (original, name) => {
    const { owner, implementation } = findFunction(reference, name);
    if (!implementation) return HANDLER.test(name) ? wrapExtraHandler(original, name) : original;
    return function (this: unknown, ...args: unknown[]): unknown {
      const calls = activeCalls;
      if (!calls) return original.apply(this, args);
      return calls.shouldDelegate(name)
        ? implementation.apply(owner, args)
        : calls.invoke((callArgs) => original.apply(this, callArgs), args);
    };
  });
}

/** Looks up a path such as `log.termAt`. Returns the function and, for a method, its object. */
function findFunction(module: Module, path: string): { readonly owner?: unknown; readonly implementation?: Callable } {
  const [first = '', method] = path.split('.');
  const owner = method === undefined ? undefined : module[first];
  const implementation = method === undefined ? module[first] : (owner as Module | undefined)?.[method];
  return typeof implementation === 'function' ? { owner, implementation: implementation as Callable } : {};
}
