export interface ChangedParts {
  /** The length of the common start. */
  readonly start: number;
  readonly removed: string;
  readonly inserted: string;
}

/** Returns what lies between the common start and the common end of two texts. */
export function changedParts(before: string, after: string): ChangedParts {
  const shorter = Math.min(before.length, after.length);
  let start = 0;
  while (start < shorter && before[start] === after[start]) start++;
  let end = 0;
  while (start + end < shorter && before.at(-1 - end) === after.at(-1 - end)) end++;
  return { start, removed: before.slice(start, before.length - end), inserted: after.slice(start, after.length - end) };
}
