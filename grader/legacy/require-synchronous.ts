/**
 * Returns the result of a function that must be synchronous, and throws if it is a promise.
 * @deprecated List the function in the node factory's `synchronous` instead.
 */
export function requireSynchronous<T>(name: string, result: T): T {
  if (result instanceof Promise) throw new TypeError(`${name} returned a promise, but must not be async`);
  return result;
}
