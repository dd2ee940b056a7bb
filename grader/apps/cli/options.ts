import type { SuiteOptions } from '../../harness/suite/binding.ts';
import { formats } from '../../learning/report/formats/formats.ts';
import { UsageError } from '../../base/usage-error.ts';
import { parseSeed, type SeedArguments } from '../../grading/pipeline/suite-options.ts';

export const JOBS_MAX = 256;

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

export interface RunArguments extends SeedArguments {
  readonly json?: boolean | undefined;
  readonly isolated?: boolean | undefined;
  readonly unsafe?: boolean | undefined;
}

/** Identifies a run of a test, in a failure or on the command line. */
export interface ReportedRun {
  readonly seed?: number | undefined;
  readonly scenario?: string | undefined;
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

export const walkthroughsOption = {
  type: 'boolean',
  describe: "Include the lessons' walkthroughs (the default); --no-walkthroughs leaves them out",
} as const;
