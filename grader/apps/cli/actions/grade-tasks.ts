import { resolve } from 'node:path';
import { UsageError } from '../../../base/usage-error.ts';
import { gradeFiles, type GradingDisplay } from '../../../grading/pipeline/grade-files.ts';
import { suiteOptions } from '../../../grading/pipeline/suite-options.ts';
import { exitCodeOf, exitCodes, type ExitCode } from '../../../grading/results/exit-code.ts';
import type { Task } from '../../../grading/results/model.ts';
import { withReference } from '../../../grading/workbook/solutions.ts';
import type { SuiteOptions } from '../../../harness/suite/binding.ts';
import { readSubmissions } from '../../../learning/progress/changed-files.ts';
import { selectTaskIfNoneInProgress } from '../../../learning/progress/progress.ts';
import type { ByTask } from '../../../learning/progress/task-records.ts';
import { runLines } from '../../../learning/report/terminal/run-lines.ts';
import { screenLines } from '../../../learning/report/terminal/screen-lines.ts';
import { taskViewLines } from '../../../learning/report/terminal/task-lines.ts';
import { withPlaceInLesson } from '../../../learning/study/place-in-lesson.ts';
import type { CommandContext } from '../command-context.ts';
import type { RunArguments } from '../options.ts';
import { createRunStatus } from '../terminal/run-status.ts';
import { reportOptions } from '../terminal/terminal.ts';
import { resolveDocuments, type DocumentArguments } from './documents.ts';
import { createEarlyFailure } from './early-failure.ts';
import { resolveIsolation } from './isolation.ts';
import { reportFooter } from './report-footer.ts';
import { resolveTasksToGrade } from './resolve-tasks.ts';
import { testRunnerOf, runUntilInterrupted } from './run-tests.ts';
import { saveResult } from './save-result.ts';
import { warnOfUnlistedSuites } from './warn-of-unlisted-suites.ts';
import { keepGradedFiles, offerLostWork } from './work-backups.ts';
import { exitCodeForDocuments, withGradePlaceholders, writeDocuments } from './write-documents.ts';

export interface GradeArguments extends RunArguments, DocumentArguments {
  readonly tasks: readonly string[];
  readonly cache?: boolean | undefined;
  readonly details?: boolean | undefined;
  readonly reference?: boolean | undefined;
  readonly submission?: unknown;
  readonly publicFeedback?: boolean | undefined;
}

/** `grade <task...>`: grades the learner's own files or, without saving, the references or a submission. */
export async function gradeTasks(context: CommandContext, args: GradeArguments): Promise<ExitCode> {
  const { root, toolkit, terminal } = context;
  const requested = suiteOptions(args);
  const documents = resolveDocuments(context, args);
  const options: SuiteOptions =
    args.details || documents.length > 0 ? requested : { ...requested, explainsOneStep: true };
  if (args.publicFeedback && !documents.some(({ format }) => format.name === 'gradescope'))
    throw new UsageError('--public-feedback needs --format gradescope. No other format can hide tests.');
  const isOwnWork = !args.reference && args.submission === undefined;
  return withGradePlaceholders(context, documents, async () => {
    const tasks = await resolveFiles(context, args);
    await warnOfUnlistedSuites(
      context,
      tasks.map(({ id }) => id),
    );
    // The command that starts a separate process for the learner's code; undefined without `--isolated`.
    const host = await resolveIsolation(context, args);
    if (tasks[0] && tasks.length === 1 && isOwnWork)
      await selectTaskIfNoneInProgress(root, (await context.loadTasks()).tasks, tasks[0]);
    if (args.fresh)
      terminal.note(`Fresh seeds: the first is ${options.firstSeed} (repeat with --seed ${options.firstSeed}).`);
    const { contents, hashes } = isOwnWork ? await readSubmissions(tasks) : {};
    const startedAt = performance.now();
    const run = await gradeFiles(
      {
        root,
        toolkit,
        tasks,
        options,
        host,
        author: isOwnWork ? 'learner' : args.reference ? 'reference' : 'other',
        isForPlatform: documents.some(({ format }) => format.kind === 'grade'),
        allowsCache: args.cache !== false && !args.fresh,
        diagnosisWorker: context.diagnosisWorker,
      },
      createGradingDisplay(context, hashes),
    );
    const result = hashes ? await withPlaceInLesson(context, run, hashes) : run;
    const seconds = Math.round((performance.now() - startedAt) / 100) / 10;
    // A report written to stdout (`file` is null) must be the only output there.
    if (documents.every(({ file }) => file !== null)) {
      terminal.print([
        ...runLines(
          args.details ? run : result,
          reportOptions(root, terminal),
          args.details ? taskViewLines : screenLines,
        ),
        ...(isOwnWork ? await reportFooter(context, result) : []),
      ]);
    }
    // Isolated code may be somebody else's.
    if (contents && !host) {
      await keepGradedFiles(context, tasks, contents, result.tasks);
      await offerLostWork(context);
    }
    const isDiskFull = hashes !== undefined && !(await saveResult(context, result, hashes));
    const graded = { result, seconds, isStandalone: !isOwnWork, showsAllTests: args.publicFeedback === false };
    const areWritten = await writeDocuments(context, documents, graded);
    const code = isDiskFull ? exitCodes.graderError : exitCodeOf(result);
    // A failing reference is not a grade to record, so it fails the command in every format.
    return args.reference && code === exitCodes.failed ? code : exitCodeForDocuments(documents, areWritten, code);
  });
}

/** Returns the named tasks, each with the file to grade. */
async function resolveFiles(context: CommandContext, args: GradeArguments): Promise<readonly Task[]> {
  const { submission, reference, isolated } = args;
  const tasks = await resolveTasksToGrade(context, args.tasks);
  if (submission === undefined) return reference ? tasks.map((task) => withReference(context.root, task)) : tasks;
  if (typeof submission !== 'string' || submission === '')
    throw new UsageError('Give --submission once, with a folder.');
  if (reference) throw new UsageError('--submission and --reference both choose the files. Use only one of them.');
  if (!isolated) throw new UsageError("--submission grades somebody else's code. Add --isolated.");
  // Imported on demand, because it loads the compiler.
  const { withSubmittedFiles } = await import('../../../teaching/class/uploads/find-submitted-files.ts');
  return withSubmittedFiles(context.root, (await context.loadTasks()).tasks, tasks, resolve(context.cwd, submission));
}

/**
 * Shows a grading's progress and its explained failure until the result is complete. `hashes` are those of the files,
 * if they are the learner's own.
 */
export function createGradingDisplay(context: CommandContext, hashes: ByTask<string> | undefined): GradingDisplay {
  const { terminal } = context;
  const open: GradingDisplay['open'] = (tasks, worker) => {
    const status = createRunStatus(terminal, tasks);
    const early = terminal.hasStatusLine
      ? createEarlyFailure(context, { worker, hashes, show: (report) => status.showAbove(report()) })
      : undefined;
    return {
      run: async (request) => {
        const result = await runUntilInterrupted(
          { ...request, ...(early && { onCounterexample: early.offer }) },
          status,
        );
        await early?.finish(result);
        return result;
      },
      [Symbol.dispose]: () => terminal.status(null),
    };
  };
  return { open, runTests: testRunnerOf(context), onProblem: terminal.note };
}
