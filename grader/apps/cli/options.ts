import { randomInt } from 'node:crypto';
import type { SuiteOptions } from '../../harness/suite/binding.ts';
import { formats } from '../../learning/report/formats/formats.ts';
import { isSeed, SEED_MAX, shortSeed } from '../../base/seed.ts';
import { UsageError } from '../../base/usage-error.ts';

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

export const scenarioOption = {
  type: 'string',
  requiresArg: true,
  conflicts: ['fuzz', 'schedule'],
  describe: 'Run only the scenarios whose names contain this text',
} as const;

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

/** Identifies a run of a test, in a failure or on the command line. */
export interface ReportedRun {
  readonly seed?: number | undefined;
  readonly scenario?: string | undefined;
}

export function suiteOptions({ seeds, seed, fresh }: RunArguments): SuiteOptions {
  if (fresh && seed !== undefined)
    throw new UsageError('--fresh and --seed both set the first seed. Use only one of them.');
  return {
    seeds: seeds === undefined ? null : requireInteger('--seeds', seeds, 1, SEEDS_MAX),
    firstSeed: fresh ? randomInt(1, 2 ** 31) : (parseSeed(seed) ?? 1),
  };
}

/**
 * The options that repeat a reported run. Without a seed, they repeat the first runs of a grading. If `test` is given,
 * the other tests keep all their scenarios.
 */
export function suiteOptionsForReplay({ seed = 1, scenario }: ReportedRun = {}, test?: string): SuiteOptions {
  return {
    seeds: 1,
    firstSeed: seed,
    ...(scenario !== undefined && { scenario: { query: scenario, ...(test !== undefined && { test }) } }),
  };
}

/** Validates `--seed` and `--scenario`. */
export function parseReportedRun({ seed, scenario }: ReportedRun): ReportedRun {
  if (Array.isArray(scenario)) throw new UsageError('--scenario can be given only once.');
  return { seed: parseSeed(seed), scenario };
}

/** Validates `--seed`, if it is given. */
export function parseSeed(value: unknown): number | undefined {
  if (value === undefined) return undefined;
  return requireInteger('--seed', isSeed(value) ? shortSeed(value) : value, 0, SEED_MAX);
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
