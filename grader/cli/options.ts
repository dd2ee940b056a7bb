import { randomInt } from 'node:crypto';
import type { SuiteOptions } from '../harness/suite/binding.ts';
import { formats } from '../report/formats/formats.ts';
import { UsageError } from '../support/usage-error.ts';

export const SEED_MAX = 2 ** 32 - 1;
const SEEDS_MAX = 1_000_000;

/** Options of every command that runs suites, in yargs' words. */
export const runOptions = {
  json: { type: 'boolean', describe: 'Print the result as JSON instead of text' },
  seeds: { type: 'number', requiresArg: true, describe: 'Number of runs per simulated test' },
  seed: { type: 'number', requiresArg: true, describe: 'First seed; later runs use consecutive seeds' },
  fresh: { type: 'boolean', describe: 'Pick a random first seed and print it' },
  isolated: {
    type: 'boolean',
    describe: 'Run untrusted code in a separate, sandboxed process',
  },
  unsafe: { type: 'boolean', describe: 'With --isolated: run without the sandbox' },
} as const;

/** Options of whatever tells a result. */
export const formatOptions = {
  format: {
    type: 'string',
    requiresArg: true,
    describe: `Output format: ${formats.map(({ name }) => name).join(', ')}`,
  },
  out: { type: 'string', requiresArg: true, describe: 'Output file for --format, or - for standard output' },
} as const;

/** Short forms of two formats. A file may follow each; without one it is `.grade/report.html` or `.grade/report.md`. */
export const pageOptions = {
  html: { type: 'string', describe: 'Also write the report to this .html file (default: .grade/report.html)' },
  markdown: { type: 'string', describe: 'Also write the report to this .md file (default: .grade/report.md)' },
} as const;

export interface RunArguments {
  readonly json?: boolean | undefined;
  readonly seeds?: number | undefined;
  readonly seed?: number | undefined;
  readonly fresh?: boolean | undefined;
  readonly isolated?: boolean | undefined;
  readonly unsafe?: boolean | undefined;
}

export function suiteOptions({ seeds, seed, fresh }: RunArguments): SuiteOptions {
  if (fresh && seed !== undefined)
    throw new UsageError('--fresh and --seed both set the first seed. Use only one of them.');
  return {
    seeds: seeds === undefined ? null : wholeNumber('--seeds', seeds, 1, SEEDS_MAX),
    firstSeed: fresh ? randomInt(1, 2 ** 31) : wholeNumber('--seed', seed ?? 1, 0, SEED_MAX),
  };
}

export function wholeNumber(name: string, value: unknown, least: number, most: number): number {
  if (typeof value === 'number' && Number.isInteger(value) && value >= least && value <= most) return value;
  if (Array.isArray(value)) throw new UsageError(`${name} can be given only once.`);
  throw new UsageError(`${name} needs a whole number from ${least} to ${most}, such as ${name} 7.`);
}
