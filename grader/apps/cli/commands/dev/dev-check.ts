import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  checkTask,
  findHostDifferences,
  type CodeHostKind,
  type TaskCheck,
} from '../../../../teaching/authoring/check.ts';
import type { PreparedCheck, PreparedTask } from '../../../../teaching/authoring/prepare-check.ts';
import { mistakeWarnings } from '../../../../teaching/authoring/mistake-warnings.ts';
import {
  isGradedFirst,
  shardVariants,
  type GradedVariant,
  type Variant,
} from '../../../../teaching/authoring/variant.ts';
import type { SuiteOptions } from '../../../../harness/suite/binding.ts';
import type { HostCommand } from '../../../../grading/isolate/sandbox.ts';
import type { Task } from '../../../../grading/results/model.ts';
import { exitCodes, type ExitCode } from '../../../../grading/results/exit-code.ts';
import { parseShard } from '../../../../base/shard.ts';
import { UsageError, requireInteger } from '../../../../base/usage-error.ts';
import { resolveTasksOrEverything } from '../../actions/resolve-tasks.ts';
import {
  createCheckProgress,
  checkJson,
  checkLines,
  problemLines,
  warningLines,
  type CheckProgress,
  type CheckReport,
  type DiagnosedMutant,
} from './dev-check-output.ts';
import { resolveIsolation, runnableVariants } from '../../actions/isolation.ts';
import { devTasksArgument, JOBS_MAX, runOptions, type RunArguments } from '../../options.ts';
import { testRunnerOf } from '../../actions/run-tests.ts';
import type { AddCommand, CommandContext } from '../../command-context.ts';
import { reportOptions } from '../../terminal/terminal.ts';
import { suiteOptions } from '../../../../grading/pipeline/suite-options.ts';

const { isolated: _isolated, ...checkOptions } = runOptions;

/**
 * `grade dev check`: tests the suites by grading variants of each task's code, namely the starter, the correct
 * solutions (designs) and the mutants.
 */
export const addDevCheck: AddCommand = (yargs, context, finish) =>
  yargs.command(
    'check [tasks..]',
    'Check the suites: correct designs must pass, and mutants must fail with the right diagnosis',
    (command) =>
      command
        .positional('tasks', { ...devTasksArgument, describe: 'Tasks to check' })
        .options(checkOptions)
        .option('host', {
          alias: 'holder',
          choices: ['realm', 'isolated', 'both'] as const,
          default: 'realm' as const,
          describe: 'Where to run the code: in the test process (realm), as with --isolated, or both',
        })
        .option('brief', {
          type: 'boolean',
          default: false,
          describe:
            'Diagnose one mutant per mistake, stop the others at their first failure, and try fewer combinations',
        })
        .option('minimal', {
          type: 'boolean',
          default: false,
          describe: 'Like --brief, but grade only one mutant per mistake, and no combinations',
        })
        .option('shard', {
          type: 'string',
          requiresArg: true,
          describe: 'Grade one part of the designs and mutants, such as 2/4',
        })
        .option('mistake', {
          type: 'string',
          requiresArg: true,
          describe: 'Check only this mistake: its file and its mutants',
        })
        .option('signals', {
          type: 'boolean',
          default: false,
          describe: 'List the diagnoses of each mutant and the signals that support them',
        })
        .option('cache', {
          type: 'boolean',
          describe: 'Reuse the results of unchanged code in unchanged tests (default); --no-cache runs them again',
        })
        .option('jobs', {
          type: 'number',
          requiresArg: true,
          describe: 'Number of processes (default: up to one per core)',
        })
        .example([
          ['$0 dev check', 'All tasks'],
          ['$0 dev check --mistake L3-HALF', 'One mistake'],
          ['$0 dev check task-03 --fresh --seeds 200', 'One task, with many new seeds'],
          ['$0 dev check --host both', 'Check that isolation does not change the results'],
        ]),
    async (args) => {
      const folder = mkdtempSync(join(realpathSync(tmpdir()), 'check-'));
      try {
        finish(await check(context, args.tasks.map(String), args, folder));
      } finally {
        rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
      }
    },
  );

type CheckFindings = Omit<CheckReport, 'wallMs'>;

interface CheckArguments extends Omit<RunArguments, 'isolated'> {
  /** The value of `--host`: where the graded code runs. */
  readonly host: CodeHostKind | 'both';
  readonly brief: boolean;
  readonly minimal: boolean;
  readonly shard?: string | undefined;
  readonly mistake?: unknown;
  readonly signals: boolean;
  readonly jobs?: number | undefined;
  readonly cache?: boolean | undefined;
}

async function check(
  context: CommandContext,
  selectors: readonly string[],
  { host, minimal, mistake, signals, ...args }: CheckArguments,
  folder: string,
): Promise<ExitCode> {
  const { root, terminal } = context;
  if (mistake !== undefined && typeof mistake !== 'string') throw new UsageError('--mistake can be given only once.');
  const jobs = args.jobs === undefined ? undefined : requireInteger('--jobs', args.jobs, 1, JOBS_MAX);
  const shard = parseShard(args.shard);
  const startedAt = performance.now();
  const options: SuiteOptions = { ...suiteOptions(args), withoutLines: true };
  const tasks = await resolveTasksOrEverything(context, selectors);
  if (args.fresh) terminal.note(`Fresh seeds: the first is ${options.firstSeed}.`);
  // Imported on demand because it loads the compiler and parsers.
  const { prepareCheck, prepareMistakeCheck } = await import('../../../../teaching/authoring/prepare-check.ts');
  const all = await (mistake === undefined
    ? prepareCheck(root, tasks, folder, options.firstSeed)
    : prepareMistakeCheck(root, tasks, folder, mistake));
  const { briefVariants, minimalVariants } = await import('../../../../teaching/authoring/brief-variants.ts');
  const select = minimal ? minimalVariants : briefVariants;
  const prepared = { ...all, tasks: [] as PreparedTask[] };
  for (const { task, variants } of all.tasks) {
    // The shards are divided first, so that machines with and without a sandbox agree on them.
    const own = shardVariants(shard, args.brief || minimal ? select(variants) : variants);
    prepared.tasks.push({ task, variants: host === 'isolated' ? own : await runnableVariants(context, own) });
  }
  const variantCount = prepared.tasks.flatMap(({ variants }) => variants).length;
  const { contentWarnings } = await import('../../../../teaching/authoring/content-warnings.ts');
  const checkedTasks = prepared.tasks.map(({ task }) => task);
  // `--mistake` checks nothing else.
  const findWarnings = async (graded: readonly GradedVariant[]): Promise<readonly string[]> =>
    mistake === undefined ? contentWarnings(root, checkedTasks, graded) : [];
  const layout = reportOptions(root, terminal);
  // The report repeats these problems, but it may be minutes away.
  const announce = (problems: readonly string[]): void => {
    if (variantCount > 0 && !args.json)
      for (const problem of problems) terminal.note(problemLines(problem, layout).join('\n'));
  };
  const printedWarnings = args.json ? [] : await findWarnings([]);
  if (printedWarnings.length > 0) terminal.print(warningLines(printedWarnings, layout));
  announce(prepared.problems);
  const hosts = new Map<CodeHostKind, HostCommand | undefined>();
  if (host !== 'isolated') hosts.set('realm', undefined);
  if (host !== 'realm') hosts.set('isolated', await resolveIsolation(context, { isolated: true, unsafe: args.unsafe }));
  const progress =
    args.json || terminal.hasStatusLine ? undefined : createCheckProgress(terminal, variantCount * hosts.size);
  // The cache doesn't record the host, and `--host both` must really run the code twice.
  const allowsCache = args.cache !== false && !args.fresh && host === 'realm';
  const { diagnosed = [], ...findings } = await checkVariants(
    { context, prepared, options, progress, jobs, allowsCache, findWarnings, announce },
    hosts,
  );
  const report = { ...findings, ...(signals && { diagnosed }), wallMs: performance.now() - startedAt };
  const code = exitCodeOf(report);
  if (args.json) terminal.printRaw(checkJson(report, code));
  else terminal.print(checkLines(report, layout, mistake !== undefined, printedWarnings));
  return code;
}

interface CheckContext {
  readonly context: CommandContext;
  readonly prepared: PreparedCheck;
  readonly options: SuiteOptions;
  readonly progress: CheckProgress | undefined;
  readonly jobs: number | undefined;
  readonly allowsCache: boolean;
  readonly findWarnings: (graded: readonly GradedVariant[]) => Promise<readonly string[]>;
  /** Prints problems at once. */
  readonly announce: (problems: readonly string[]) => void;
}

/** Checks all variants on each host (in-process or isolated), and reports results that differ between hosts. */
async function checkVariants(
  checkContext: CheckContext,
  hosts: ReadonlyMap<CodeHostKind, HostCommand | undefined>,
): Promise<CheckFindings> {
  const { context, prepared, options, progress, jobs, allowsCache, findWarnings } = checkContext;
  const { gradeVariants } = await import('../../../../teaching/authoring/grade-variants.ts');
  const variants = prepared.tasks.flatMap((task) => task.variants);
  const tasks: TaskCheck[] = [];
  const problems = [...prepared.problems];
  let first: readonly GradedVariant[] | undefined;
  for (const [kind, host] of hosts) {
    const announceEarly = first ? undefined : createEarlyCheck(checkContext, kind);
    const { graded, ...outcome } = await gradeVariants(variants, {
      root: context.root,
      toolkit: context.toolkit,
      runTests: testRunnerOf(context),
      options,
      mistakes: prepared.mistakes,
      jobs,
      host,
      allowsCache,
      onGraded: (one) => {
        progress?.onGraded(one.variant);
        announceEarly?.(one);
      },
      onReused: (count) => progress?.onReused(count),
    });
    if (!graded) return { tasks, problems, variants: variants.length, ...outcome };
    tasks.push(...prepared.tasks.map(({ task }) => checkOf(task, kind, graded)));
    if (first) problems.push(...findHostDifferences(first, graded));
    first = graded;
  }
  return {
    tasks,
    problems,
    warnings: [...(await findWarnings(first ?? [])), ...mistakeWarnings(prepared.mistakes, first ?? [])],
    variants: variants.length * hosts.size,
    cached: first?.filter(({ result }) => result.cached).length ?? 0,
    interrupted: false,
    diagnosed: listDiagnoses(first ?? []),
  };
}

/** Returns a listener that announces the problems of a task's reference and starter, once both are graded. */
function createEarlyCheck({ prepared, announce }: CheckContext, host: CodeHostKind): (one: GradedVariant) => void {
  const graded = new Map<Variant, GradedVariant>();
  return (one) => {
    if (!isGradedFirst(one.variant)) return;
    graded.set(one.variant, one);
    const { task, variants = [] } = prepared.tasks.find((other) => other.variants.includes(one.variant)) ?? {};
    if (task && !variants.every(isGradedFirst) && variants.filter(isGradedFirst).every((first) => graded.has(first)))
      announce(checkOf(task, host, [...graded.values()]).problems);
  };
}

function listDiagnoses(graded: readonly GradedVariant[]): readonly DiagnosedMutant[] {
  return graded.flatMap(({ variant: { task, design, planted, isKillOnly }, result: { diagnoses = [] } }) =>
    planted && !isKillOnly
      ? [{ task: task.id, design, mistake: planted.mistake, second: planted.second, diagnoses }]
      : [],
  );
}

function checkOf({ id, manifest }: Task, host: CodeHostKind, graded: readonly GradedVariant[]): TaskCheck {
  return checkTask({
    task: id,
    title: manifest.title,
    host,
    reaches: manifest.reaches ?? [],
    graded: graded.filter(({ variant }) => variant.task.id === id),
  });
}

function exitCodeOf({ tasks, problems, interrupted, graderError }: CheckReport): ExitCode {
  if (interrupted) return exitCodes.interrupted;
  if (graderError !== undefined) return exitCodes.graderError;
  return [...tasks.flatMap((task) => task.problems), ...problems].length > 0 ? exitCodes.failed : exitCodes.passed;
}
