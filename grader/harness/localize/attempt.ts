/** Returns undefined if `explain` throws. A malformed message or state must not change the verdict. */
export function attempt<T>(explain: () => T): T | undefined {
  try {
    return explain();
  } catch {
    return undefined;
  }
}
