/** A handler may be synchronous or async. */
export type Eventually<T> = T | Promise<T>;

/**
 * Applies `next` to the value, synchronously unless it is a promise. Not named `then`, which would make this module a
 * thenable.
 */
export function andThen<T, R>(value: Eventually<T>, next: (value: T) => R): R | Promise<Awaited<R>> {
  return value instanceof Promise ? (value.then(next) as Promise<Awaited<R>>) : next(value);
}
