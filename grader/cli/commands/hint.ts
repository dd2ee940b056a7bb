import { adviceFor, type Advice } from '../../diagnosis/advice.ts';
import { climb } from '../../progress/hint-ladder.ts';
import { readLastRun, type LastRun } from '../../report/last-run.ts';
import type { Task, TaskResult } from '../../results/model.ts';
import { exitCodes } from '../../results/exit-code.ts';
import { adviceLines, ladderLines, stepLines } from '../../report/terminal/hint-lines.ts';
import { ladderFrom, ladderTo, type Ladder } from '../../report/views/ladder.ts';
import { shortId } from '../../workbook/task-id.ts';
import { chosenTask } from '../actions/chosen-tasks.ts';
import { isSavedSince } from '../actions/saved-since.ts';
import type { AddCommand, Session } from '../session.ts';
import { reportOptions } from '../terminal/terminal.ts';

export const addHint: AddCommand = (yargs, session, finish) =>
  yargs.command(
    'hint [task]',
    'Show the next hint for the last failure',
    (command) =>
      command
        .positional('task', {
          type: 'string',
          describe: 'Task number, name or folder (default: the last task graded)',
        })
        .option('all', { type: 'boolean', default: false, describe: 'Show all hint levels at once' })
        .example([
          ['$0 hint task-03', 'Show a question first; repeat for the rule, then the fix'],
          ['$0 hint task-03 --all', 'Show all hints'],
        ]),
    async (args) => {
      await hintAt(session, await chosenTask(session, args.task, 'npx grade hint task-03'), args.all);
      finish(exitCodes.passed);
    },
  );

/** A hint at the mistake of a task's last grading, one step further than the last one, or all steps. */
export async function hintAt(session: Session, task: Task, all: boolean, atDesk = false): Promise<void> {
  const last = await readLastRun(session.root, task.id);
  if (last) await giveHint(session, task, last, all, atDesk);
  else
    session.terminal.print([
      `${shortId(task.id)} has not been graded yet. Grade it first: npx grade ${shortId(task.id)}`,
    ]);
}

async function giveHint(
  { root, terminal }: Session,
  task: Task,
  last: LastRun,
  all: boolean,
  atDesk: boolean,
): Promise<void> {
  const { result } = last;
  const options = reportOptions(root, terminal);
  const advice = adviceFor(result);
  if (await isSavedSince(task, last)) {
    terminal.note(
      `Your file was saved after its last grading, so this hint may be outdated. To grade it again: npx grade ${shortId(task.id)}`,
    );
  }
  if (advice.kind !== 'mistake' && advice.kind !== 'cause') {
    terminal.print(adviceLines(result, advice, options));
    return;
  }
  const ladder = advice.kind === 'cause' ? ladderFrom(advice) : await ladderToKnown(root, advice, result);
  if (typeof ladder === 'string') {
    terminal.print([ladder]);
    return;
  }
  if (all) {
    terminal.print(ladderLines(result, ladder, options));
    return;
  }
  const { step, unsaved } = await climb(root, task.id, ladder.id);
  terminal.print(stepLines(result, ladder, step, options, atDesk));
  if (unsaved !== null) terminal.note(unsaved);
}

/** Or a sentence for whoever has graded with another edition of the workbook. */
async function ladderToKnown(
  root: string,
  advice: Extract<Advice, { kind: 'mistake' }>,
  { task, cause }: TaskResult,
): Promise<Ladder | string> {
  const { mistake } = advice.diagnosis;
  const { loadMistakes } = await import('../../diagnosis/load-mistakes.ts');
  const words = (await loadMistakes(root)).find((one) => one.id === mistake);
  return words
    ? ladderTo(words, advice, cause)
    : `The last diagnosis, ${mistake}, no longer exists in this workbook. Grade again: npx grade ${shortId(task)}`;
}
