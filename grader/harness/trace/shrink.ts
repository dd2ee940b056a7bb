import { defined } from '../kernel/invariant.ts';

/** Decides whether a shortened list still reproduces a failure. */
export interface ShrinkOracle<Item, Result> {
  /** Runs a candidate. May be called concurrently. */
  readonly attempt: (candidate: readonly Item[]) => Promise<Result>;
  /**
   * Called in candidate order. Returns the items that the failure needed, or null if the candidate doesn't fail or the
   * budget is spent.
   */
  readonly evaluate: (result: Result) => readonly Item[] | null;
  /** Shrinking stops once this returns true. */
  readonly isBudgetSpent: () => boolean;
  /** The number of concurrent attempts. It doesn't affect the result. */
  readonly width: number;
}

/**
 * Delta debugging (Zeller and Hildebrandt 2002): removes ever smaller chunks of a list while it still fails. Unless the
 * budget runs out, no single item of the result can be removed.
 */
export async function shrinkList<Item, Result>(
  items: readonly Item[],
  oracle: ShrinkOracle<Item, Result>,
): Promise<readonly Item[]> {
  let remaining = items;
  let size = Math.ceil(remaining.length / 2);
  while (size > 0 && remaining.length > 0 && !oracle.isBudgetSpent()) {
    const before = remaining.length;
    // Try later chunks first, since earlier items don't depend on them.
    remaining = await tryRemovingEach(remaining, chunksOf(remaining, size).reverse(), oracle);
    // Repeat at size 1 until nothing changes: removing one item may make another removable.
    if (size > 1) size = Math.ceil(size / 2);
    else if (remaining.length === before) break;
  }
  return remaining;
}

function chunksOf<Item>(items: readonly Item[], size: number): (readonly Item[])[] {
  return Array.from({ length: Math.ceil(items.length / size) }, (_, i) => items.slice(i * size, (i + 1) * size));
}

/** Tries to remove each of `parts` in turn, and returns the remaining items. */
export async function tryRemovingEach<Item, Result>(
  items: readonly Item[],
  parts: readonly (readonly Item[])[],
  { attempt, evaluate, isBudgetSpent, width }: ShrinkOracle<Item, Result>,
): Promise<readonly Item[]> {
  let remaining = items;
  let next = 0;
  while (next < parts.length && !isBudgetSpent()) {
    const present = new Set(remaining);
    const batch: { readonly part: number; readonly candidate: readonly Item[] }[] = [];
    for (let part = next; part < parts.length && batch.length < width; part++) {
      const removed = new Set(defined(parts[part], 'a part to remove').filter((item) => present.has(item)));
      if (removed.size > 0) batch.push({ part, candidate: remaining.filter((item) => !removed.has(item)) });
    }
    const results = await Promise.all(batch.map(({ candidate }) => attempt(candidate)));
    // Most removals are rejected, so a batch runs speculatively. An accepted one invalidates the rest of the batch.
    next = (batch.at(-1)?.part ?? parts.length) + 1;
    for (const [i, { part }] of batch.entries()) {
      const needed = evaluate(results[i] as Result);
      if (!needed) continue;
      remaining = needed;
      next = part + 1;
      break;
    }
  }
  return remaining;
}
