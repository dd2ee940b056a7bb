import type { Size, SizeTable } from '../../harness/suite/fuzz/sizes.ts';

/** Lists every size of the table that is possible. */
export function possibleSizes(table: SizeTable): readonly Size[] {
  return Object.entries(table.axes)
    .reduce<readonly Size[]>(
      (sizes, [name, values]) => sizes.flatMap((size) => values.map((value) => ({ ...size, [name]: value }))),
      [{}],
    )
    .filter((size) => table.isPossible?.(size) ?? true);
}

/** Lists the pairs of values that some possible size has, but none of `sizes`. */
export function missingPairs(table: SizeTable, sizes: readonly Size[]): readonly string[] {
  const pairsIn = (size: Size): readonly string[] => {
    const values = Object.entries(size).map(([name, value]) => `${name} ${value}`);
    return values.flatMap((first) => values.map((second) => `${first} with ${second}`));
  };
  const covered = new Set(sizes.flatMap(pairsIn));
  return [...new Set(possibleSizes(table).flatMap(pairsIn))].filter((pair) => !covered.has(pair));
}
