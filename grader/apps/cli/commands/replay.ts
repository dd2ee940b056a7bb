import { join } from 'node:path';
import type { Schedule } from '../../../harness/cluster/schedule.ts';
import { isEqual } from '../../../harness/kernel/plain.ts';
import type { SuiteOptions } from '../../../harness/suite/binding.ts';
import { withReliableCauses } from '../../../grading/diagnosis/cause.ts';
import { readLastRunOf } from '../../../learning/progress/last-run.ts';
import { counterexampleOf } from '../../../grading/results/counterexample.ts';
import type { RunResult, Task, TaskResult, TestResult } from '../../../grading/results/model.ts';
import { withReliableCause } from '../../../grading/results/reliable-cause.ts';
import { withStoredFaultyEvents } from '../../../grading/results/stored-faulty-events.ts';
import { parOf, type Puzzle } from '../../../grading/workbook/puzzle.ts';
import { saveSolved } from '../../../learning/progress/solved-puzzles.ts';
import { withReplayTask, withPuzzle } from '../../../learning/play/temporary-task.ts';
import { withReference } from '../../../grading/workbook/solutions.ts';
import { divergenceLines } from '../../../learning/report/terminal/transcript-lines.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { exitCodeOf, exitCodes, type ExitCode } from '../../../grading/results/exit-code.ts';
import { jsonReport } from '../../../learning/report/json.ts';
import { puzzleFixLines } from '../../../learning/report/terminal/study/puzzle-lines.ts';
import { replayLines, type ReplayOptions } from '../../../learning/report/terminal/replay-lines.ts';
import { renderReplay } from '../../../learning/report/html/replay-page.ts';
import { CODE_NAMES } from '../../../learning/report/views/code-names.ts';
import { isComparableWithReference } from '../../../protocols/index.ts';
import { readSource } from '../../../grading/runner/source/read-source.ts';
import { UsageError, requireInteger } from '../../../base/usage-error.ts';
import { resolveFailedTask } from '../actions/resolve-tasks.ts';
import { resolveDocuments } from '../actions/documents.ts';
import { resolveIsolation } from '../actions/isolation.ts';
import {
  fuzzOption,
  parseReportedRun,
  scenarioOption,
  suiteOptionsForReplay,
  runOptions,
  taskArgument,
  type RunArguments,
} from '../options.ts';
import { requireScenario, describeWithheldTests, resolveTestNames } from '../actions/select-tests.ts';
import { testRunnerOf } from '../actions/run-tests.ts';
import { readSavedRun, resolveStandIns } from '../actions/saved-run.ts';
import { puzzleForLearner } from './puzzle.ts';
import type { AddCommand, CommandContext } from '../command-context.ts';
import { shownPath } from '../terminal/shown-path.ts';
import { reportOptions } from '../terminal/terminal.ts';
import { writeDocument } from '../actions/write-documents.ts';

const DEFAULT_PAGE = '.grade/replay.html';
const EVENT_MAX = 1_000_000;

export const addCommand: AddCommand = (yargs, context, finish) =>
  yargs.command(
    'replay [task]',
    'Rerun one seed of a task and print its events',
    (command) =>
      command
        .positional('task', taskArgument)
        .options({
          seed: { ...runOptions.seed, describe: 'Seed to run (default: the seed of the last failure)' },
          isolated: runOptions.isolated,
          unsafe: runOptions.unsafe,
          json: runOptions.json,
        })
        .option('fuzz', { ...fuzzOption, conflicts: ['test', 'schedule'] })
        .option('test', {
          type: 'string',
          requiresArg: true,
          describe: 'Test name, or a unique part of it',
        })
        .option('scenario', scenarioOption)
        .option('whole', {
          type: 'boolean',
          default: false,
          describe: 'Show runs without shrinking, including runs that pass',
        })
        .option('all', {
          type: 'boolean',
          default: false,
          describe: 'Show every failing test, message, disk write and field',
        })
        .option('event', {
          type: 'number',
          requiresArg: true,
          conflicts: 'against',
          describe: 'Show the lines of your code that ran in this event of a failing run, with their values',
        })
        .option('against', {
          choices: ['reference'] as const,
          describe: 'Also run the reference and show where your code diverges',
        })
        .option('schedule', {
          type: 'string',
          requiresArg: true,
          describe: 'Replay a run from the `grade play` page: a saved file, or the part of the URL after #',
        })
        .option('html', {
          type: 'string',
          describe: 'Write diagrams of the runs to this .html file (default: .grade/replay.html)',
        })
        .option('reference', {
          type: 'boolean',
          default: false,
          describe: 'Run the reference solution instead of your file',
        })
        .epilogue(
          'If the last report explains a unit test, a failing simulation is replayed instead. A `plan:` line ' +
            'says what the test intends, which a bug may prevent.',
        )
        .example([
          ['$0 replay task-03 --seed 7341', 'Replay the simulated tests that fail with this seed'],
          ['$0 replay task-03 --seed 7341 --test "a later leader"', 'Select one test'],
          ['$0 replay task-03 --event 12', 'Show what your code did in event #12 of the last failure'],
          [
            '$0 replay task-03 --seed 7341 --against reference --html',
            "Step through your run and the reference's in a browser",
          ],
        ]),
    async (args) => {
      const task = await resolveFailedTask(context, args, 'npx grade replay task-03');
      finish(
        args.schedule === undefined
          ? await replayTests(context, task, args)
          : await replaySavedRun(context, task, { ...args, schedule: args.schedule }),
      );
    },
  );

interface ReplayArguments extends RunArguments {
  readonly test?: string | undefined;
  readonly scenario?: string | undefined;
  readonly whole: boolean;
  readonly all: boolean;
  readonly event?: number | undefined;
  /** A puzzle's code is not the learner's. */
  readonly isPuzzle?: true;
  readonly against?: 'reference' | undefined;
  readonly html?: string | undefined;
  readonly reference: boolean;
}

async function replayTests(context: CommandContext, task: Task, args: ReplayArguments): Promise<ExitCode> {
  const withheld = args.test === undefined ? describeWithheldTests(task) : null;
  if (withheld !== null && resolveTestNames(task, undefined).length === 0) throw new UsageError(withheld);
  const code = exitCodeOf(await replay(context, task, args));
  if (withheld !== null && code === exitCodes.passed) context.terminal.note(withheld);
  return code;
}

/** Prints the transcript of a run saved from the `grade play` page, whether or not it fails. */
async function replaySavedRun(
  context: CommandContext,
  task: Task,
  { schedule, ...args }: ReplayArguments & { readonly schedule: string },
): Promise<ExitCode> {
  const { puzzle, ...run } = await readSavedRun(context, task, { ...args, schedule });
  if (puzzle) return replayPuzzle(context, task, puzzle, run.schedule, args);
  const standIns = args.reference ? [] : await resolveStandIns(context, task);
  if (!standIns) context.terminal.note(`${task.manifest.file} isn't written yet, so the reference is used instead.`);
  const result = await withReplayTask(task, { ...run, ...(standIns && { standIns }) }, (singleTestTask) =>
    replay(context, singleTestTask, { ...args, seed: 1, whole: true, reference: args.reference || !standIns }),
  );
  const hasFailedAfterLoading = result.tasks.some(({ tests }) =>
    tests.some(({ failure }) => failure && failure.kind !== 'load'),
  );
  if (hasFailedAfterLoading && standIns && standIns.length > 0)
    context.terminal.note(
      "This run mixes your functions with the reference's, and two correct designs need not fit together. If you find no mistake, write the remaining functions and replay the run.",
    );
  return exitCodeOf(result);
}

/**
 * Replays an attempt at a puzzle, and records it as solved if the run violates the target invariant (`breaks`).
 * `opening` is the number of fixed steps before the player takes over.
 */
async function replayPuzzle(
  context: CommandContext,
  task: Task,
  puzzle: Puzzle,
  schedule: Schedule,
  args: ReplayArguments,
): Promise<ExitCode> {
  const { opening, breaks, name } = puzzle;
  if (!isEqual(schedule.slice(0, opening), puzzle.schedule.slice(0, opening)))
    throw new UsageError(
      `This run doesn't start with the puzzle's opening steps. Play it again: npx grade play --puzzle ${name}`,
    );
  const result = await withPuzzle(task, puzzle, (mutatedTask) =>
    withReplayTask(mutatedTask, { schedule, source: name, runSetup: { checkers: [breaks] } }, (run) =>
      replay(context, run, { ...args, seed: 1, whole: true, isPuzzle: true }, withoutLines),
    ),
  );
  if (args.reference) return exitCodeOf(result);
  const [test] = result.tasks.flatMap(({ tests }) => tests);
  if (!test?.failure?.rule) {
    context.terminal.note(
      `The puzzle isn't solved: this run breaks no rule. To try again: npx grade play --puzzle ${name}`,
    );
    return exitCodeOf(result) || exitCodes.failed;
  }
  const steps = schedule.length - opening;
  if (!args.json) {
    const options = reportOptions(context.root, context.terminal);
    context.terminal.print(['', ...puzzleFixLines(await puzzleForLearner(context, task, puzzle), options), '']);
  }
  context.terminal.note(`Solved: par ${parOf(puzzle)}, you took ${steps}. Next puzzle: npx grade play --puzzle`);
  const saveFailure = await saveSolved(context.root, puzzle, steps);
  if (saveFailure !== null) context.terminal.note(saveFailure);
  return exitCodes.passed;
}

type CausePresenter = (result: RunResult, task: Task, last: TaskResult | undefined) => RunResult | Promise<RunResult>;

async function replay(
  context: CommandContext,
  task: Task,
  args: ReplayArguments,
  presentCauses: CausePresenter = locateCauses,
): Promise<RunResult> {
  if (args.against && !isComparableWithReference(task.manifest.part))
    throw new UsageError(
      `Your server has its own messages and timers, so its runs can't be compared with the reference's. To see the reference's runs: npx grade replay ${task.id} --reference --whole`,
    );
  const run = args.reference ? withReference(context.root, task) : task;
  const tests = resolveTestNames(task, args.test);
  const last = (await readLastRunOf(context.root, task)).result;
  const [page] = resolveDocuments(context, { html: args.html === '' ? join(context.root, DEFAULT_PAGE) : args.html });
  // Runs that were shrunk independently can't be compared.
  const isWhole = args.whole || args.against !== undefined;
  const options = {
    ...selectRuns(args, last, tests),
    // Selects the runs to transcribe: all of them unshrunk (`whole`), or only shrunk failures (`shown`).
    tell: isWhole ? 'whole' : 'shown',
    traces: page !== undefined,
    ...(args.event !== undefined && { pathAt: requireInteger('--event', args.event, 1, EVENT_MAX) }),
    ...(args.isPuzzle && { withoutPaths: args.isPuzzle }),
  } as const;
  const host = await resolveIsolation(context, args);
  const replayed = async (one: Task): Promise<RunResult> => {
    const result = await testRunnerOf(context)([one], options, {
      wanted: (test) => tests.includes(test),
      ...(host && { host }),
    });
    return {
      ...result,
      tasks: result.tasks.map((taskResult) => ({
        ...taskResult,
        tests: taskResult.tests.filter(({ name }) => tests.includes(name)),
      })),
    };
  };
  const result = withStoredFaultyEvents(await replayed(run), last);
  requireScenario(
    args.scenario,
    result.tasks.flatMap((one) => one.tests),
  );
  const withCauses = await presentCauses(result, run, last);
  const reference = args.against ? await replayed(withReference(context.root, task)) : null;
  const { terminal, root } = context;
  const codeName = CODE_NAMES[args.reference ? 'reference' : args.isPuzzle ? 'puzzle' : 'learner'];
  if (args.json) terminal.printRaw(jsonReport(result, root));
  else
    terminal.print(
      formatReplay(withCauses, reference, {
        ...reportOptions(root, terminal),
        isFull: args.all,
        showsAllRuns: args.whole,
        event: args.event,
        codeName,
      }),
    );
  if (page)
    terminal.note(
      (await writeDocument(context, page, () => renderReplay(withCauses, reference, root, codeName))) ??
        `Diagrams: ${escapeText(shownPath(context, page.file ?? ''))}`,
    );
  return result;
}

/** Selects the runs that the arguments name. Without a seed, selects a failing run of the last grading, if any. */
function selectRuns(args: ReplayArguments, last: TaskResult | undefined, selected: readonly string[]): SuiteOptions {
  const given = parseReportedRun(args);
  const failed = given.seed === undefined && last ? lastSeededFailure(last, selected) : undefined;
  return given.scenario === undefined && failed
    ? suiteOptionsForReplay(failed.failure, failed.name)
    : suiteOptionsForReplay({ ...given, seed: given.seed ?? failed?.failure?.seed });
}

/** Returns a test that failed with a seed. Prefers the selected tests, and then the counterexample. */
function lastSeededFailure(last: TaskResult, selected: readonly string[]): TestResult | undefined {
  const seeded = [counterexampleOf(last) ?? [], last.tests].flat().filter(({ failure }) => failure?.seed !== undefined);
  return seeded.find(({ name }) => selected.includes(name)) ?? seeded[0];
}

function formatReplay(replayed: RunResult, reference: RunResult | null, options: ReplayOptions): readonly string[] {
  const [[task], [other]] = [replayed.tasks, reference?.tasks ?? []];
  return task && other && !task.problem ? divergenceLines(task, other, options) : replayLines(replayed, options);
}

/** Keeps only the failure causes that are certain enough to mark in the transcript, and adds their line numbers. */
async function locateCauses(result: RunResult, { submission }: Task, last: TaskResult | undefined): Promise<RunResult> {
  const { cause: known, counterexample } = last ?? {};
  const source = await readSource(submission, submission);
  if (typeof source !== 'string') return result;
  return {
    ...result,
    tasks: result.tasks.map((task) => ({
      ...task,
      ...(counterexample !== undefined && { counterexample }),
      tests: withReliableCauses(task.tests, { source, known }),
    })),
  };
}

/** Keeps the reliable causes, but refers to no lines, because a puzzle's code is minified. */
function withoutLines(result: RunResult): RunResult {
  const present = (test: TestResult): TestResult =>
    test.failure ? { ...test, failure: withReliableCause(test.failure, undefined) } : test;
  return { ...result, tasks: result.tasks.map((task) => ({ ...task, tests: task.tests.map(present) })) };
}
