import { adviceFor } from '../../../grading/diagnosis/advice.ts';
import { unwrittenStepSequenceId } from '../../../learning/progress/hint-level.ts';
import { advanceHintLevel } from '../../../learning/progress/hint-store.ts';
import { readLastRunOf, type SavedRun } from '../../../learning/progress/last-run.ts';
import { hasFuzzTest } from '../../../grading/results/fuzz-test.ts';
import type { Task } from '../../../grading/results/model.ts';
import { exitCodes } from '../../../grading/results/exit-code.ts';
import {
  adviceLines,
  allHintLines,
  hintLevelLines,
  unwrittenStepLines,
} from '../../../learning/report/terminal/hint-lines.ts';
import type { ReportOptions } from '../../../learning/report/terminal/layout/paint.ts';
import { wrap } from '../../../learning/report/terminal/layout/wrap.ts';
import { otherVersionNotice } from '../../../learning/report/views/result-notices.ts';
import { withoutOutdatedLines } from '../../../grading/results/other-version.ts';
import { describeMissingRun } from '../actions/describe-missing-run.ts';
import { hintsFor } from '../../../learning/report/views/hint-sequence.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { readWalkthrough } from '../../../learning/report/read-walkthrough.ts';
import { resolveFailedTask } from '../actions/resolve-tasks.ts';
import { hasChanged, wasSavedAfter } from '../../../learning/progress/changed-files.ts';
import { readProgress } from '../../../learning/progress/progress.ts';
import { typeErrorsOf } from '../../../grading/results/type-errors.ts';
import { fuzzOption, taskArgument } from '../options.ts';
import type { AddCommand, CommandContext } from '../command-context.ts';
import { reportOptions } from '../terminal/terminal.ts';
import { hasArchive } from '../../../grading/workbook/archive.ts';

export const addCommand: AddCommand = (yargs, context, finish) =>
  yargs.command(
    'hint [task]',
    'Show the next hint for the last failure',
    (command) =>
      command
        .positional('task', taskArgument)
        .option('all', { type: 'boolean', default: false, describe: 'Show all hints at once' })
        .option('fuzz', fuzzOption)
        .example([
          ['$0 hint task-03', 'Show the first hint; repeat for the next one'],
          ['$0 hint task-03 --all', 'Show all hints'],
        ]),
    async (args) => {
      const format = await nextHint(
        context,
        await resolveFailedTask(context, args, 'npx grade hint task-03'),
        args.all,
      );
      context.terminal.print(format(reportOptions(context.root, context.terminal)));
      finish(exitCodes.passed);
    },
  );

type HintFormatter = (options: ReportOptions) => readonly string[];

/** Advances to the next hint for the task's last grading, or selects every hint if `all` is set. */
export async function nextHint(
  context: CommandContext,
  task: Task,
  all: boolean,
  inWatchMode = false,
): Promise<HintFormatter> {
  const last = await readLastRunOf(context.root, task);
  if (last.result) return nextHintForRun(context, task, last, all, inWatchMode);
  return ({ width }) => wrap(describeMissingRun(context, task.id, last, inWatchMode ? 'key r' : undefined), width);
}

async function nextHintForRun(
  { root, terminal }: CommandContext,
  task: Task,
  last: SavedRun,
  all: boolean,
  inWatchMode: boolean,
): Promise<HintFormatter> {
  const result = withoutOutdatedLines(last.result);
  if (result.otherVersion) terminal.note(wrap(otherVersionNotice(result), terminal.width).join('\n'));
  const advice = adviceFor(result);
  if (hasFuzzTest(result)) {
    if (await wasSavedAfter(task, last.savedAtMs))
      terminal.note(
        `Your file was saved after this failure was found, so this hint may be outdated. To fuzz it again: npx grade fuzz ${shortId(task.id)}`,
      );
  } else if (await hasChanged(root, task, await readProgress(root))) {
    terminal.note(
      `Your file was saved after its last grading, so this hint may be outdated. To grade it again: npx grade ${shortId(task.id)}`,
    );
  }
  const advance = async (sequenceId: string): Promise<number> => {
    const { step, saveWarning } = await advanceHintLevel(root, task.id, sequenceId);
    if (saveWarning !== null) terminal.note(saveWarning);
    return step;
  };
  const fold = readWalkthrough(task, result);
  const walkthrough = fold && { ...fold, hasSolution: task.manifest.checkpoints === true && !hasArchive(root) };
  if (advice.kind === 'not-written' && walkthrough) {
    const sequenceId = unwrittenStepSequenceId(walkthrough.step.number, typeErrorsOf(result).length);
    const level = all ? 'all' : await advance(sequenceId);
    return (options) => unwrittenStepLines(result, walkthrough, level, options, inWatchMode);
  }
  if (advice.kind !== 'mistake' && advice.kind !== 'counterexample')
    return (options) => adviceLines(result, advice, options, inWatchMode);
  const { loadCatalogue } = await import('../../../grading/diagnosis/load-mistakes.ts');
  const catalogue = await loadCatalogue(root, [task.id]);
  const hints = hintsFor(result, advice, { catalogue, walkthroughStep: walkthrough?.step.number });
  if (!hints)
    return () => [
      `The last diagnosis, ${result.diagnoses?.[0]?.mistake}, no longer exists in this workbook. Grade again: npx grade ${shortId(result.task)}`,
    ];
  if (all) return (options) => allHintLines(result, hints, options, walkthrough);
  const level = await advance(hints.id);
  return (options) => hintLevelLines(result, hints, level, options, inWatchMode, walkthrough);
}
