import { readFailingSeeds, saveFailingSeed } from '../../../learning/progress/fuzz-seeds.ts';
import { removeFuzzFailure, saveFuzzFailure } from '../../../learning/progress/last-run.ts';
import { withDiagrams } from '../../../learning/report/diagram/with-diagrams.ts';
import { fuzzFailureLines, fuzzSummaryLines } from '../../../learning/report/terminal/fuzz-lines.ts';
import { exitCodeOf, exitCodes, type ExitCode } from '../../../grading/results/exit-code.ts';
import { FUZZ_TEST, type FuzzProgress } from '../../../grading/results/fuzz-test.ts';
import { isNotWritten } from '../../../grading/results/verdicts.ts';
import type { RunResult, Task, TaskResult } from '../../../grading/results/model.ts';
import { searchForFailure, type FuzzOutcome, type FuzzRequest } from '../../../grading/runner/fuzz.ts';
import { readSource } from '../../../grading/runner/source/read-source.ts';
import { plural } from '../../../base/text/grammar.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { suiteOptionsForReplay } from '../options.ts';
import type { CommandContext } from '../command-context.ts';
import { interruptible } from '../terminal/interruptible.ts';
import { printMessage } from '../terminal/print-message.ts';
import { reportOptions } from '../terminal/terminal.ts';
import { addDiagnoses } from '../../../grading/pipeline/add-diagnoses.ts';
import { reportLoadError, testRunnerOf } from './run-tests.ts';

const STATUS_INTERVAL_MS = 200;

export interface FuzzSettings extends Pick<FuzzRequest, 'workers' | 'firstSeed' | 'seeds'> {
  readonly seconds: number | null;
  readonly retriesFailures: boolean;
}

/** `grade fuzz`: searches for a failing case, and explains and saves it. */
export async function fuzzTask(context: CommandContext, task: Task, settings: FuzzSettings): Promise<ExitCode> {
  const { root, terminal } = context;
  const savedSeeds = settings.retriesFailures ? await readFailingSeeds(root, task.id) : [];
  const source = await readSource(task.submission, task.submission);
  const { isInterrupted, ...outcome } = await searchWithStatus(context, task, settings, savedSeeds);
  const result = fuzzResultOf(outcome.result);
  if (result.problem) return reportLoadError(context, result.problem);
  const seed = outcome.failingSeed;
  if (seed !== undefined && !isInterrupted) {
    if (source === (await readSource(task.submission, task.submission)))
      return reportFailure(context, task, result, { seed, isKnown: savedSeeds.includes(seed) });
    const command = `npx grade fuzz ${shortId(task.id)} --seed ${seed}`;
    printMessage(context, `Seed ${seed} failed, but your file changed during the search. To retry it: ${command}`);
    return exitCodes.failed;
  }
  if (outcome.savedCases > 0) await removeFuzzFailure(root, task.id);
  const lines = typeof source === 'string' ? source.split(/\r\n|[\r\n]/) : [];
  const unreached = outcome.unreachedLines.map((line) => ({ line, text: lines[line - 1] ?? '' }));
  const summary = { ...outcome, firstSeed: settings.firstSeed, unreached };
  terminal.print(fuzzSummaryLines(result, summary, reportOptions(root, terminal)));
  return isInterrupted ? exitCodes.interrupted : exitCodes.passed;
}

async function searchWithStatus(
  { root, toolkit, terminal }: CommandContext,
  task: Task,
  { seconds, workers, firstSeed, seeds }: FuzzSettings,
  savedSeeds: readonly number[],
): Promise<FuzzOutcome & { readonly isInterrupted: boolean }> {
  const startedAt = performance.now();
  const elapsed = (): number => Math.floor((performance.now() - startedAt) / 1000);
  let progress: FuzzProgress = { cases: 0, savedCases: 0 };
  const ticker = setInterval(() => {
    const time = seconds === null ? elapsed() : `${elapsed()} of ${seconds}`;
    terminal.status(`${shortId(task.id)}  fuzzing: ${time} s, ${plural(progress.cases, 'case')} passed. Ctrl-C stops.`);
  }, STATUS_INTERVAL_MS);
  try {
    return await interruptible(async (signal) => {
      const outcome = await searchForFailure({
        root,
        toolkit,
        task,
        workers,
        firstSeed,
        seeds,
        savedSeeds,
        signal,
        isTimeUp: () => elapsed() >= (seconds ?? Infinity),
        onProgress: (latest) => (progress = latest),
      });
      return { ...outcome, isInterrupted: signal.aborted };
    });
  } finally {
    clearInterval(ticker);
    terminal.status(null);
  }
}

/** Reruns the failing case in a new process, which shrinks it and locates the bug, and prints the result. */
async function reportFailure(
  context: CommandContext,
  task: Task,
  found: TaskResult,
  { seed, isKnown }: { readonly seed: number; readonly isKnown: boolean },
): Promise<ExitCode> {
  const { root, terminal } = context;
  if (found.tests.some(isNotWritten)) {
    const id = shortId(task.id);
    printMessage(context, `${id} is not fully written yet. To see what is missing: npx grade ${id}`);
    return exitCodes.failed;
  }
  // Saved first, because the rerun may be interrupted.
  const seedNotSaved = await saveFailingSeed(root, task.id, seed);
  const rerun = await testRunnerOf(context)([task], suiteOptionsForReplay({ seed }), {
    wanted: (name) => name === FUZZ_TEST.name,
  });
  if (rerun.interrupted) return exitCodes.interrupted;
  const alone = { ...rerun, tasks: [fuzzResultOf(rerun)] };
  const isRepeatable = exitCodeOf(alone) === exitCodes.failed;
  const result = isRepeatable ? fuzzResultOf(await addDiagnoses(alone, { root, onProblem: terminal.note })) : found;
  terminal.print(fuzzFailureLines(result, { seed, isKnown, isRepeatable }, reportOptions(root, terminal)));
  const notSaved = seedNotSaved ?? (await saveFuzzFailure(root, await withDiagrams(result), seed));
  if (notSaved) terminal.note(notSaved.sentence);
  return exitCodes.failed;
}

/** Returns the task's result with only the fuzz test. Throws if the grader or a fuzz target is at fault. */
function fuzzResultOf({ tasks: [result], graderError }: RunResult): TaskResult {
  const tests = result?.tests.filter(({ suite }) => suite === FUZZ_TEST.suite) ?? [];
  const error = graderError ?? tests.find(({ verdict }) => verdict === 'grader-error')?.failure?.summary;
  if (!result || error !== undefined) throw new Error(error);
  return { ...result, tests };
}
