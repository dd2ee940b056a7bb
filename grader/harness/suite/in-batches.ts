/** Maps `run` over the items, `batchSize` at a time, and returns the results in order. */
export async function mapInBatches<Item, Result>(
  items: readonly Item[],
  batchSize: number,
  run: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  for (let from = 0; from < items.length; from += batchSize) {
    results.push(...(await Promise.all(items.slice(from, from + batchSize).map(run))));
  }
  return results;
}
