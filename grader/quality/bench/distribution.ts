/** Describes measurements by their median and their 95th percentile, by nearest rank. */
export function describeDistribution(values: readonly number[]): string {
  const sorted = values.toSorted((a, b) => a - b);
  const at = (share: number): string => (sorted[Math.ceil(share * sorted.length) - 1] ?? NaN).toFixed(2);
  return `median ${at(0.5)}, 95 % within ${at(0.95)} (${values.length} files)`;
}
