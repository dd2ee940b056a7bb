/** Like `Map.groupBy`, but an item is listed once under each of its keys, and empty keys are skipped. */
export function groupBy<T>(
  items: Iterable<T>,
  keysOf: (item: T) => readonly string[],
): ReadonlyMap<string, readonly T[]> {
  const groups = new Map<string, T[]>();
  for (const item of items)
    for (const key of new Set(keysOf(item))) if (key !== '') groups.getOrInsertComputed(key, () => []).push(item);
  return groups;
}
