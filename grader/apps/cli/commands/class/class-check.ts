import type { HostCommand } from '../../../../grading/isolate/sandbox.ts';
import { failureLines } from '../../../../learning/report/terminal/failure-lines.ts';
import { wrap } from '../../../../learning/report/terminal/layout/wrap.ts';
import { failureView } from '../../../../learning/report/views/failure/failure-view.ts';
import { exitCodes, type ExitCode } from '../../../../grading/results/exit-code.ts';
import type { RunResult } from '../../../../grading/results/model.ts';
import { findReferenceFaults, type ReferenceFault } from '../../../../grading/results/reference-results.ts';
import { titleNamed } from '../../../../grading/results/test-title.ts';
import { escapeText } from '../../../../base/text/escape.ts';
import { plural } from '../../../../base/text/grammar.ts';
import { shortId } from '../../../../grading/workbook/task-names.ts';
import { describeFault, gradeReferences, referenceCommand } from '../../../../grading/pipeline/check-references.ts';
import type { CommandContext } from '../../command-context.ts';
import { shownPath } from '../../terminal/shown-path.ts';
import { printNotices } from './class-output.ts';
import { testRunnerOf } from '../../actions/run-tests.ts';
import { findTasksToCheck, judgeFaults, type ClassRun } from '../../../../teaching/class/planning/class-run.ts';

/** Further faults are only named. */
const DETAILED_MAX = 3;

/** Either the run has to stop, or it continues without the tests that have `faults`. */
type CheckOutcome = { readonly exitCode: ExitCode } | { readonly faults: readonly ReferenceFault[] };

/**
 * Grades the references of the tasks whose tests are about to run for the first time, and reports any faults. That costs
 * one grading for each task that was handed in, in each shard, and is repeated only when the tests or the grader change.
 *
 * A failed test stops the run. If a suite only crashes, the submissions that need it get no result and the others are
 * graded, unless that would remove a stored result.
 */
export async function checkClassTests(
  context: CommandContext,
  classRun: ClassRun,
  source: string,
  host: HostCommand,
): Promise<CheckOutcome> {
  const { root, out, options } = classRun.request;
  const tasks = await findTasksToCheck(classRun, source);
  const checked = await gradeReferences(root, testRunnerOf(context), tasks, options, host);
  if (checked.interrupted) {
    context.terminal.note('Interrupted while the tests were being checked. Nothing was changed.');
    return { exitCode: exitCodes.interrupted };
  }
  const skipped = tasks.filter(({ id }) => !checked.tasks.some(({ task }) => task === id));
  printNotices(context, [
    ...skipped.map(({ id }) => `Check: ${shortId(id)} has no reference solution, so its tests were not checked.`),
    ...describeDiscardedRuns(checked),
  ]);
  const faults = findReferenceFaults(checked);
  if (faults.length === 0) return { faults };

  printFaults(context, faults);
  const { mustStop, hasReports } = await judgeFaults(classRun, faults);
  const advice = [
    ...(mustStop ? ['No mark was written or changed.'] : []),
    ...(mustStop && hasReports
      ? [
          `The marks in ${shownPath(context, out)} are from an earlier run. If it had the same fault, don't upload them.`,
        ]
      : []),
    'Correct the test or the reference, or leave the test out with --omit-test, and run the same command again. After a timeout, first try a quiet machine. For the details, run:',
  ];
  context.terminal.note(wrap(escapeText(advice.join(' ')), context.terminal.width).join('\n'));
  context.terminal.note(`  ${referenceCommand(faults, options, true)}`);
  return mustStop ? { exitCode: exitCodes.graderError } : { faults };
}

function printFaults({ root, terminal }: CommandContext, faults: readonly ReferenceFault[]): void {
  for (const [i, fault] of faults.entries()) {
    const view = { ...failureView(fault.failure, root), history: null, schedule: [], output: [] };
    const details = i < DETAILED_MAX ? failureLines(view, terminal.width - 2) : [];
    terminal.note([escapeText(describeFault(fault)), ...details.map((line) => `  ${line}`)].join('\n'));
  }
}

function describeDiscardedRuns({ tasks }: RunResult): readonly string[] {
  return tasks.flatMap(({ task, tests }) =>
    tests.flatMap(({ name, verdict, suiteFaults = [] }) =>
      verdict === 'pass' && suiteFaults.length > 0
        ? `Check: The reference solution of ${shortId(task)} fails ${plural(suiteFaults.length, 'run')} of the test "${titleNamed(name, tests)}". Such runs cost nobody points. To find the cause, run npx grade dev check ${shortId(task)}.`
        : [],
    ),
  );
}
