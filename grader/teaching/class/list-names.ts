const NAMES_MAX = 20;

/** Sorts names for display and replaces the end of a long list with a count. */
export function sortAndTruncate(names: readonly string[]): readonly string[] {
  const sorted = [...names].sort();
  return sorted.length > NAMES_MAX ? [...sorted.slice(0, NAMES_MAX), `${sorted.length - NAMES_MAX} more`] : sorted;
}
