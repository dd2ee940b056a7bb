import { selectShard, type Shard } from '../../base/shard.ts';
import type { Variant } from './variant.ts';

/** The reference validates the suites, and the checkpoints' points are compared with each other. */
const IN_EVERY_SHARD: ReadonlySet<Variant['kind']> = new Set(['starter', 'reference', 'checkpoint']);

/** Selects a task's variants for `--shard`. A mistake's mutants share a shard, because `mistakeWarnings` needs them all. */
export function shardVariants(shard: Shard | null, variants: readonly Variant[]): readonly Variant[] {
  const divided = variants.filter(({ kind }) => !IN_EVERY_SHARD.has(kind));
  const groups = Map.groupBy(divided, (variant) => variant.planted?.mistake ?? variant);
  const selected = new Set(selectShard(shard, [...groups.values()]).flat());
  return variants.filter((variant) => IN_EVERY_SHARD.has(variant.kind) || selected.has(variant));
}
