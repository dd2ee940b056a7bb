import { randomInt } from 'node:crypto';
import { isSeed, SEED_MAX, shortSeed } from '../../base/seed.ts';
import { UsageError, requireInteger } from '../../base/usage-error.ts';
import type { SuiteOptions } from '../../harness/suite/binding.ts';

const SEEDS_MAX = 1_000_000;

/** The values of `--seeds`, `--seed` and `--fresh`, not yet validated. */
export interface SeedArguments {
  readonly seeds?: number | undefined;
  readonly seed?: number | undefined;
  readonly fresh?: boolean | undefined;
}

export function suiteOptions({ seeds, seed, fresh }: SeedArguments): SuiteOptions {
  if (fresh && seed !== undefined)
    throw new UsageError('--fresh and --seed both set the first seed. Use only one of them.');
  return {
    seeds: seeds === undefined ? null : requireInteger('--seeds', seeds, 1, SEEDS_MAX),
    firstSeed: fresh ? randomInt(1, 2 ** 31) : (parseSeed(seed) ?? 1),
  };
}

/** Validates `--seed`, if it is given. */
export function parseSeed(value: unknown): number | undefined {
  if (value === undefined) return undefined;
  return requireInteger('--seed', isSeed(value) ? shortSeed(value) : value, 0, SEED_MAX);
}
