import { UsageError } from './usage-error.ts';

/** A part of a class or of a check, which is graded separately. `index` runs from 1 to `of`. */
export interface Shard {
  readonly index: number;
  readonly of: number;
}

const SHARDS_MAX = 10_000;

/** Parses the value of `--shard`, such as `2/4`. Returns null if the option is absent. */
export function parseShard(text: string | undefined): Shard | null {
  if (text === undefined) return null;
  const [, index = '', of = ''] = /^(\d{1,5})\/(\d{1,5})$/.exec(text) ?? [];
  const shard = { index: Number(index), of: Number(of) };
  if (shard.index >= 1 && shard.index <= shard.of && shard.of <= SHARDS_MAX) return shard;
  throw new UsageError(`--shard needs <index>/<count>, such as --shard 2/4, not \`${text}\`.`);
}

/** Returns a shard's items, assigned round-robin to balance the load. */
export function selectShard<T>(shard: Shard | null, all: readonly T[]): readonly T[] {
  return shard === null ? all : all.filter((_, position) => position % shard.of === shard.index - 1);
}
