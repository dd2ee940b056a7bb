/** The browser's stand-in for `base/system/with-timeout.ts`. The page terminates a worker that takes too long instead. */
export function withTimeout<T>(_timeoutMs: number, work: () => T): T {
  return work();
}
