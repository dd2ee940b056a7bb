export interface Repeat<T> {
  readonly value: T;
  readonly count: number;
}

/** Run-length encodes a list: `[1, 1, 2]` has the value 1 twice, and then 2 once. */
export function countRepeats<T>(values: readonly T[]): readonly Repeat<T>[] {
  const repeats: { readonly value: T; count: number }[] = [];
  for (const value of values) {
    const last = repeats.at(-1);
    if (last && last.value === value) last.count++;
    else repeats.push({ value, count: 1 });
  }
  return repeats;
}
