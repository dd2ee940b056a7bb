import { valueAt } from './condition.ts';
import { wrapModuleFunctions, type Callable, type Module } from './exchange.ts';
import type { Caveat } from './hosted-node.ts';

/** A call of an async function that its contract declares synchronous. */
export interface AsyncCall {
  readonly name: string;
  isAwaited: boolean;
  outcome?: 'value' | 'nothing';
}

/** The calls in the current step. Steps never overlap. */
let calls: AsyncCall[] = [];

export function takeAsyncCalls(): readonly AsyncCall[] {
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
export function describeAsyncCall({ name, isAwaited, outcome }: AsyncCall, isWriting: boolean): Caveat | undefined {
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
