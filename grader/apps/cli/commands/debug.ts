import { startGuardian } from '../../processes/cluster/child-processes.ts';
import { counterexampleOf } from '../../../grading/results/counterexample.ts';
import { hasFuzzTest } from '../../../grading/results/fuzz-test.ts';
import { debugRun, type DebugRequest } from '../../../grading/runner/debug.ts';
import { isNotWritten } from '../../../grading/results/verdicts.ts';
import { readLastRunOf } from '../../../learning/progress/last-run.ts';
import type { ManifestTest, Task, TestResult } from '../../../grading/results/model.ts';
import { withReplayTask } from '../../../learning/play/temporary-task.ts';
import { DEBUG_PORT, attachDebuggerLines } from '../../../learning/report/terminal/debug-lines.ts';
import { exitCodes, type ExitCode } from '../../../grading/results/exit-code.ts';
import { testLines } from '../../../learning/report/terminal/replay-lines.ts';
import type { Limits } from '../../../grading/runner/limits.ts';
import { simulatedTestNames } from '../../../grading/workbook/manifest.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { UsageError, requireInteger } from '../../../base/usage-error.ts';
import { describeMissingRun } from '../actions/describe-missing-run.ts';
import { resolveFailedTask } from '../actions/resolve-tasks.ts';
import { interruptible } from '../terminal/interruptible.ts';
import { reportLoadError, rerunTests } from '../actions/run-tests.ts';
import {
  fuzzOption,
  parseReportedRun,
  runOptions,
  scenarioOption,
  suiteOptionsForReplay,
  taskArgument,
  type ReportedRun,
} from '../options.ts';
import { requireScenario, describeWithheldTests, resolveTestNames } from '../actions/select-tests.ts';
import { readSavedRun, resolveStandIns } from '../actions/saved-run.ts';
import { printMessage } from '../terminal/print-message.ts';
import type { AddCommand, CommandContext } from '../command-context.ts';
import { shownPath } from '../terminal/shown-path.ts';
import { reportOptions } from '../terminal/terminal.ts';
import { titleOf } from '../../../grading/results/test-title.ts';

const PORT_MAX = 65_535;

export const addCommand: AddCommand = (yargs, context, finish) =>
  yargs.command(
    'debug [task]',
    'Pause in a debugger just before the call that causes a failure',
    (command) =>
      command
        .positional('task', taskArgument)
        .option('seed', { ...runOptions.seed, describe: 'Seed to run (default: the seed of the last failure)' })
        .option('fuzz', { ...fuzzOption, conflicts: ['test', 'schedule'] })
        .option('test', {
          type: 'string',
          requiresArg: true,
          describe: 'Test name, or a unique part of it',
        })
        .option('scenario', scenarioOption)
        .option('schedule', {
          type: 'string',
          requiresArg: true,
          describe: 'Debug a run saved from the `grade play` page',
        })
        .option('port', {
          type: 'number',
          requiresArg: true,
          default: DEBUG_PORT,
          describe: 'Debugger port; 0 picks a free port',
        })
        .example([
          ['$0 debug task-03', 'Debug the first failure of the last grading'],
          ['$0 debug task-03 --seed 7341', 'Debug the first simulated test that fails with this seed'],
          ['$0 debug task-03 --test "a later leader"', 'Select one test'],
          ['$0 debug task-05 --schedule run.json', 'Debug a run saved from the play page'],
        ]),
    async (args) => {
      const port = requireInteger('--port', args.port, 0, PORT_MAX);
      const task = await resolveFailedTask(context, args, 'npx grade debug task-03');
      if (args.schedule !== undefined)
        return finish(await debugSavedRun(context, task, { ...args, schedule: args.schedule }, port));
      const target = await resolveTarget(context, task, args);
      finish(typeof target === 'number' ? target : await debugTest(context, task, target, port));
    },
  );

/** The test to debug, and which of its runs. */
interface DebugTarget extends ReportedRun {
  readonly test: ManifestTest;
  /** If the test passes, pause at the last call of the learner's code. */
  readonly pausesIfPassing?: boolean;
}

interface TargetArguments extends ReportedRun {
  readonly test?: string | undefined;
}

/**
 * Picks the test and seed from the options or the last failure. If there is nothing to debug, prints the reason and
 * returns an exit code.
 */
async function resolveTarget(
  context: CommandContext,
  task: Task,
  args: TargetArguments,
): Promise<DebugTarget | ExitCode> {
  const { test } = args;
  const { seed, scenario } = parseReportedRun(args);
  const tests = resolveTestNames(task, test);
  const [name = ''] = tests;
  const saved = await readLastRunOf(context.root, task);
  const last = saved.result;
  const lastResults = last?.tests ?? [];
  const runOf = (failed: TestResult | undefined): ReportedRun =>
    seed === undefined
      ? { seed: failed?.failure?.seed, scenario: scenario ?? failed?.failure?.scenario }
      : { seed, scenario };
  if (test !== undefined || hasFuzzTest(task.manifest))
    return targetNamed(task, name, runOf(lastResults.find((one) => one.name === name)));
  if (seed !== undefined) return findFirstFailing(context, task, { seed, scenario });
  const failed = (last && counterexampleOf(last)) ?? lastResults.find(isNotWritten);
  if (failed && task.manifest.tests.some((one) => one.name === failed.name))
    return targetNamed(task, failed.name, runOf(failed));
  const taskName = shortId(task.id);
  const alternative =
    tests.length === 0 && describeWithheldTests(task) !== null
      ? 'a test with --test.'
      : `a seed or a test: npx grade debug ${taskName} --seed 7`;
  const reason = saved.result
    ? `Nothing failed when ${taskName} was last graded, so there is no failure to debug. Grade it first: npx grade ${taskName}`
    : describeMissingRun(context, task.id, saved);
  printMessage(context, `${reason}. Or name ${alternative}`);
  return exitCodes.failed;
}

function targetNamed({ manifest }: Task, name: string, run: ReportedRun): DebugTarget {
  const test = manifest.tests.find((one) => one.name === name);
  if (!test) throw new UsageError(`No test of this task is named “${name}”.`);
  return { test, ...run };
}

/** Finds the first simulated test that fails with this seed. */
async function findFirstFailing(
  context: CommandContext,
  task: Task,
  run: ReportedRun,
): Promise<DebugTarget | ExitCode> {
  // Skip exhaustive tests, which use no seed.
  const tests = simulatedTestNames(task.manifest);
  const withheld = describeWithheldTests(task);
  if (withheld !== null && tests.length === 0) throw new UsageError(withheld);
  const results = await rerunTests(context, task, tests, suiteOptionsForReplay(run));
  if (typeof results === 'number') return results;
  requireScenario(run.scenario, results);
  const failing = results.find(({ verdict }) => verdict !== 'pass');
  if (failing) return targetNamed(task, failing.name, run);
  printMessage(
    context,
    `With seed ${run.seed}, all simulated tests of ${shortId(task.id)} pass, so there is nothing to debug. To debug a unit test, select it with --test.`,
  );
  if (withheld !== null) context.terminal.note(withheld);
  return exitCodes.passed;
}

/** Debugs a run saved from the `grade play` page. If it violates no invariant, pauses at its last step. */
async function debugSavedRun(
  context: CommandContext,
  task: Task,
  args: TargetArguments & { readonly schedule: string },
  port: number,
): Promise<ExitCode> {
  const { puzzle, ...run } = await readSavedRun(context, task, args);
  if (puzzle)
    throw new UsageError(
      `This run belongs to the puzzle \`${puzzle.name}\` and does not use your code. To replay it: npx grade replay ${shortId(task.id)} --schedule ${args.schedule}`,
    );
  // A starter gets no stand-ins, so its run ends at the first stub.
  const standIns = (await resolveStandIns(context, task)) ?? [];
  return withReplayTask(task, { ...run, standIns }, (singleTestTask) => {
    const [test] = singleTestTask.manifest.tests;
    if (!test) throw new Error('Expected one test for the saved run, but found none.');
    return debugTest(context, singleTestTask, { test, seed: 1, pausesIfPassing: true }, port);
  });
}

/** Runs the test twice: first to find the failing call, then under the debugger to pause before it. */
export async function debugTest(
  context: CommandContext,
  task: Task,
  { test, seed, scenario, pausesIfPassing = false }: DebugTarget,
  port: number,
  limits: Partial<Limits> = {},
): Promise<ExitCode> {
  const { root, toolkit, terminal } = context;
  const options = suiteOptionsForReplay({ seed, scenario });
  // A watchdog that kills the test processes if this process dies.
  const guardian = startGuardian();
  const common: Omit<DebugRequest, 'signal'> = {
    root,
    toolkit,
    task,
    test,
    options,
    limits,
    onStart: guardian.guard,
  };
  try {
    return await interruptible(async (signal) => {
      terminal.status(`${shortId(task.id)}  finding the failing step`);
      const { problem, result, lastCall, exitOutput } = await debugRun({ ...common, signal });
      terminal.status(null);
      if (signal.aborted) return exitCodes.interrupted;
      if (problem) return reportLoadError(context, problem);
      if (!result)
        throw new Error(
          `The test could not be run.${exitOutput === undefined || exitOutput === '' ? '' : ` Output: ${exitOutput}`}`,
        );
      requireScenario(scenario, [result]);
      const call = callToStopBefore(context, task, result, { seed, lastCall, pausesIfPassing });
      if (call === null) return result.verdict === 'pass' ? exitCodes.passed : exitCodes.failed;
      const outcome = { isPortTaken: false };
      const onWaiting = (url: string | null): void => {
        if (url === null) outcome.isPortTaken = true;
        else
          terminal.print(
            attachDebuggerLines(
              { url, test: result, file: shownPath(context, task.submission) },
              reportOptions(root, terminal),
            ),
          );
      };
      await debugRun({ ...common, stop: { call, port }, signal, onWaiting });
      if (isAborted(signal)) return exitCodes.interrupted;
      printMessage(
        context,
        outcome.isPortTaken
          ? `The debugger could not start: port ${port} is in use, perhaps by another debugger. Stop that process, or use --port 0 to pick a free port.`
          : 'The run has finished.',
      );
      return exitCodes.failed;
    });
  } finally {
    terminal.status(null);
    guardian.end();
  }
}

/** Rereads the flag after an `await`, where TypeScript would still narrow it to false. */
function isAborted({ aborted }: AbortSignal): boolean {
  return aborted;
}

/**
 * Prints the failure and returns the number of the call to pause before. If there is no such call, prints the reason
 * and returns null.
 */
function callToStopBefore(
  context: CommandContext,
  { id, submission }: Task,
  result: TestResult,
  { seed = 1, lastCall, pausesIfPassing }: Omit<DebugTarget, 'test'> & { readonly lastCall: number | undefined },
): number | null {
  const { root, terminal } = context;
  const { verdict, failure } = result;
  if (verdict === 'grader-error') throw new Error(failure?.summary ?? 'The test produced no verdict.');
  if (verdict === 'pass' && pausesIfPassing && lastCall !== undefined) return lastCall;
  if (verdict === 'pass') {
    printMessage(
      context,
      `“${titleOf(result)}” passes${result.suite === 'unit' ? '' : ` with seed ${seed}`}: there is nothing to debug.`,
    );
    return null;
  }
  if (isNotWritten(result)) {
    printMessage(
      context,
      `“${titleOf(result)}” needs code that is not written yet. Edit ${shownPath(context, submission)}, then run: npx grade ${shortId(id)}`,
    );
    return null;
  }
  terminal.print(testLines(result, reportOptions(root, terminal)));
  // For a run that was killed, only the last call it reached is known.
  const call = failure?.stopBefore?.call ?? lastCall;
  if (call === undefined)
    printMessage(context, 'The test fails before it calls any of your functions, so there is no call to debug.');
  return call ?? null;
}
