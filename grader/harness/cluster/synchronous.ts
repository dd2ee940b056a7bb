import { asyncError } from '../node/eventually.ts';
import { wrapModuleFunctions, type Callable, type Module } from './exchange.ts';

/** The errors for the promises that were returned in this step and that nobody has awaited. */
const unawaited = new Map<Promise<unknown>, Error>();

/** `await` calls `then` only on a subclass. */
class TrackedPromise<T> extends Promise<T> {
  // oxlint-disable-next-line no-thenable -- it is a promise
  override then<A = T, B = never>(
    onValue?: ((value: T) => A | PromiseLike<A>) | null,
    onError?: ((error: unknown) => B | PromiseLike<B>) | null,
  ): Promise<A | B> {
    unawaited.delete(this);
    return super.then(onValue, onError);
  }
}
Object.freeze(TrackedPromise.prototype);
Object.freeze(TrackedPromise);

/** Tracks the promises of the named functions that are async, also in calls within the module. */
export function trackAsyncCalls(module: Module, names: readonly string[]): Module {
  const tracked = names.filter((name) => Object.prototype.toString.call(module[name]) === '[object AsyncFunction]');
  if (tracked.length === 0) return module;
  return wrapModuleFunctions(module, (original, name) => (tracked.includes(name) ? track(original, name) : original));
}

function track(original: Callable, name: string): Callable {
  return function (this: unknown, ...args) {
    const promise = new TrackedPromise((resolve) => resolve(original.apply(this, args)));
    unawaited.set(promise, asyncError(name));
    return promise;
  };
}

/** Returns the error for the first promise that was used as a value, and forgets all. */
export function takeAsyncError(): Error | undefined {
  if (unawaited.size === 0) return undefined;
  const [first] = unawaited.values();
  unawaited.clear();
  return first;
}
