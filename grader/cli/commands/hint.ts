import { adviceFor, type Advice } from '../../diagnosis/advice.ts';
import { advanceHintLevel } from '../../progress/hint-level.ts';
import { readLastRunOf, type LastRun } from '../../report/last-run.ts';
import { hasFuzzTest } from '../../results/fuzz-test.ts';
import type { Task, TaskResult } from '../../results/model.ts';
import { exitCodes } from '../../results/exit-code.ts';
import { adviceLines, allHintLines, hintLevelLines } from '../../report/terminal/hint-lines.ts';
import { hintsForCounterexample, hintsForMistake, type HintSequence } from '../../report/views/hint-sequence.ts';
import { shortId } from '../../workbook/task-id.ts';
import { resolveFailedTask } from '../actions/resolve-tasks.ts';
import { hasChanged, wasSavedAfter } from '../../progress/changed-files.ts';
import { readProgress } from '../../progress/progress.ts';
import { fuzzOption, taskArgument } from '../options.ts';
import type { AddCommand, Session } from '../session.ts';
import { reportOptions } from '../terminal/terminal.ts';

export const addHint: AddCommand = (yargs, session, finish) =>
  yargs.command(
    'hint [task]',
    'Show the next hint for the last failure',
    (command) =>
      command
        .positional('task', taskArgument)
        .option('all', { type: 'boolean', default: false, describe: 'Show all hint levels at once' })
        .option('fuzz', fuzzOption)
        .example([
          ['$0 hint task-03', 'Show a question first; repeat for the rule, then the fix'],
          ['$0 hint task-03 --all', 'Show all hints'],
        ]),
    async (args) => {
      await showHint(session, await resolveFailedTask(session, args, 'npx grade hint task-03'), args.all);
      finish(exitCodes.passed);
    },
  );

/** Prints the next hint for the task's last grading, or every hint if `all` is set. */
export async function showHint(session: Session, task: Task, all: boolean, inWatchMode = false): Promise<void> {
  const last = await readLastRunOf(session.root, task);
  if (last) await showHintForRun(session, task, last, all, inWatchMode);
  else
    session.terminal.print([
      `${shortId(task.id)} has not been graded yet. Grade it first: npx grade ${shortId(task.id)}`,
    ]);
}

async function showHintForRun(
  { root, terminal }: Session,
  task: Task,
  last: LastRun,
  all: boolean,
  inWatchMode: boolean,
): Promise<void> {
  const { result } = last;
  const options = reportOptions(root, terminal);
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
  // Hint levels exist only for a diagnosed mistake, or a failure traced to one function (`cause`).
  if (advice.kind !== 'mistake' && advice.kind !== 'counterexample') {
    terminal.print(adviceLines(result, advice, options));
    return;
  }
  const hints =
    advice.kind === 'counterexample'
      ? hintsForCounterexample(advice, result)
      : await loadMistakeHints(root, advice, result);
  if (typeof hints === 'string') {
    terminal.print([hints]);
    return;
  }
  if (all) {
    terminal.print(allHintLines(result, hints, options));
    return;
  }
  const { step, saveWarning } = await advanceHintLevel(root, task.id, hints.id);
  terminal.print(hintLevelLines(result, hints, step, options, inWatchMode));
  if (saveWarning !== null) terminal.note(saveWarning);
}

/**
 * Returns the hints for a diagnosed mistake, or a message if this edition of the workbook no longer has that mistake.
 */
async function loadMistakeHints(
  root: string,
  advice: Extract<Advice, { kind: 'mistake' }>,
  { task, cause }: TaskResult,
): Promise<HintSequence | string> {
  const { mistake } = advice.diagnosis;
  const { loadMistakes } = await import('../../diagnosis/load-mistakes.ts');
  const definition = (await loadMistakes(root)).find((one) => one.id === mistake);
  return definition
    ? hintsForMistake(definition, advice, cause)
    : `The last diagnosis, ${mistake}, no longer exists in this workbook. Grade again: npx grade ${shortId(task)}`;
}
