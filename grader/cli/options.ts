import { randomInt } from 'node:crypto';
import type { SuiteOptions } from '../harness/suite/binding.ts';
import { formats } from '../report/formats/formats.ts';
import { UsageError } from '../support/usage-error.ts';
import { decodeSeed, isEncodedSeed } from '../harness/suite/seed-version.ts';

export const SEED_MAX = 2 ** 32 - 1;
export const JOBS_MAX = 256;
const SEEDS_MAX = 1_000_000;

/** The yargs options shared by commands that run suites. */
export const runOptions = {
  json: { type: 'boolean', describe: 'Print the result as JSON instead of text' },
  seeds: { type: 'number', requiresArg: true, describe: 'Number of runs per simulated test' },
  seed: { type: 'number', requiresArg: true, describe: 'First seed (default: 1); later runs use consecutive seeds' },
  fresh: { type: 'boolean', describe: 'Pick a random first seed and print it' },
  isolated: {
    type: 'boolean',
    describe: 'Run untrusted code in a separate, sandboxed process',
  },
  unsafe: { type: 'boolean', describe: 'With --isolated: run without the sandbox' },
} as const;

export const taskArgument = {
  type: 'string',
  describe: 'Task number, name or folder (default: the last task graded)',
} as const;

export const tasksArgument = {
  type: 'string',
  array: true,
  default: [] as string[],
  defaultDescription: 'none',
  describe: 'Task numbers, names or folders, or `all`',
} as const;

/** The tasks of a `grade dev` command. */
export const devTasksArgument = { ...tasksArgument, defaultDescription: 'all tasks and electives' } as const;

/** The option `--tasks` of the commands that publish an edition. */
export const publishedTasksOption = {
  type: 'string',
  requiresArg: true,
  describe: 'Include these tasks only, such as 1,2,3; electives are included only if named',
} as const;

export const fuzzOption = { type: 'boolean', describe: 'Use the case that `grade fuzz` found' } as const;

/** The options shared by commands that write a report. */
export const formatOptions = {
  format: {
    type: 'string',
    requiresArg: true,
    describe: `Output format: ${formats.map(({ name }) => name).join(', ')}`,
  },
  out: { type: 'string', requiresArg: true, describe: 'Output file for --format, or - for standard output' },
} as const;

/** Shorthands for two formats. Each takes an optional path, by default `.grade/report.html` or `.grade/report.md`. */
export const pageOptions = {
  html: { type: 'string', describe: 'Short for --format html --out <file> (default: .grade/report.html)' },
  markdown: { type: 'string', describe: 'Short for --format markdown --out <file> (default: .grade/report.md)' },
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
    seeds: seeds === undefined ? null : requireInteger('--seeds', seeds, 1, SEEDS_MAX),
    firstSeed: fresh ? randomInt(1, 2 ** 31) : plainSeedOf(seed ?? 1),
  };
}

/** The options that repeat the runs of a reported seed. Without one, they repeat the first runs of a grading. */
export function suiteOptionsForReplay(seed: number | undefined): SuiteOptions {
  return { ...suiteOptions({ seed, seeds: 1 }), ...(seed !== undefined && { seedVersion: decodeSeed(seed).version }) };
}

function plainSeedOf(value: unknown): number {
  return isEncodedSeed(value) ? decodeSeed(value).seed : requireInteger('--seed', value, 0, SEED_MAX);
}

export function requireInteger(name: string, value: unknown, min: number, max: number): number {
  if (typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max) return value;
  if (Array.isArray(value)) throw new UsageError(`${name} can be given only once.`);
  throw new UsageError(`${name} needs a whole number from ${min} to ${max}, such as ${name} ${Math.min(7, max)}.`);
}

export const walkthroughsOption = {
  type: 'boolean',
  describe: "Include the lessons' walkthroughs (the default); --no-walkthroughs leaves them out",
} as const;
