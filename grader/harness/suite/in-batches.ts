/** Maps `run` over the items, `batchSize` at a time, and returns the results in order. Stops when `isLast` holds. */
export async function mapInBatches<Item, Result>(
  items: readonly Item[],
  batchSize: number,
  run: (item: Item) => Promise<Result>,
  isLast: (result: Result) => boolean = () => false,
): Promise<Result[]> {
  const results: Result[] = [];
  for (let from = 0; from < items.length; from += batchSize) {
    for (const result of await Promise.all(items.slice(from, from + batchSize).map(run))) {
      results.push(result);
      if (isLast(result)) return results;
    }
  }
  return results;
}
