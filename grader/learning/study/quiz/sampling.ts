import { shuffled, type Random } from '../../../harness/kernel/random.ts';

/** Returns 0 to `count` - 1. */
export function range(count: number): readonly number[] {
  return [...Array(count).keys()];
}

export function majorityOf(count: number): number {
  return Math.floor(count / 2) + 1;
}

/** Returns up to `count` random items, in their original order. */
export function sample<T>(random: Random, items: readonly T[], count: number): readonly T[] {
  const chosen = shuffled(items, random).slice(0, count);
  return items.filter((item) => chosen.includes(item));
}

/** Calls `draw` until it returns a value. */
export function drawUntilFound<T>(draw: () => T | undefined): T {
  for (;;) {
    const value = draw();
    if (value !== undefined) return value;
  }
}
