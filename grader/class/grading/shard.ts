/** A subset of a class that is graded separately. `index` runs from 1 to `of`. */
export interface Shard {
  readonly index: number;
  readonly of: number;
}

const SHARDS_MAX = 10_000;

/** Parses text such as `2/4`; null if it is invalid. */
export function parseShard(text: string): Shard | null {
  const [, index = '', of = ''] = /^(\d{1,5})\/(\d{1,5})$/.exec(text) ?? [];
  const shard = { index: Number(index), of: Number(of) };
  return shard.index >= 1 && shard.index <= shard.of && shard.of <= SHARDS_MAX ? shard : null;
}

/** Returns a shard's items, assigned round-robin to balance the load. */
export function selectShard<T>(shard: Shard | null, all: readonly T[]): readonly T[] {
  return shard === null ? all : all.filter((_, position) => position % shard.of === shard.index - 1);
}
