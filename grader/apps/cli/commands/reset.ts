import { loadStarter } from '../../../teaching/authoring/starter-of.ts';
import type { Task } from '../../../grading/results/model.ts';
import { dismissLostWork, listKeptWork } from '../../../learning/progress/kept-work.ts';
import { compareWithStarter, replaceWork, type StarterComparison } from '../../../learning/progress/replace-work.ts';
import { exitCodes, type ExitCode } from '../../../grading/results/exit-code.ts';
import { plural } from '../../../base/text/grammar.ts';
import { wrap } from '../../../learning/report/terminal/layout/wrap.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { askYesNo, type Confirmation } from '../terminal/prompt.ts';
import { resolveTask, resolveTasks } from '../actions/resolve-tasks.ts';
import { tasksArgument } from '../options.ts';
import type { AddCommand, CommandContext } from '../command-context.ts';
import { shownPath } from '../terminal/shown-path.ts';
import { solutionFolder } from '../../../grading/workbook/task-folders.ts';
import { suchAs } from '../actions/edition-examples.ts';
import { workFileOf } from '../actions/work-backups.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';

const EXAMPLE = 'npx grade reset task-03';

export const addCommand: AddCommand = (yargs, context, finish) =>
  yargs.command(
    'reset [tasks..]',
    "Restore a task's starter, after backing up your file to .grade/backup",
    (command) =>
      command
        .positional('tasks', { ...tasksArgument, defaultDescription: 'the last task graded' })
        .option('yes', { type: 'boolean', default: false, describe: 'Skip the confirmation' })
        .example([
          ['$0 reset task-03', 'Start this task again'],
          ['$0 reset all --yes', 'Reset all tasks without confirmation'],
        ]),
    async (args) => {
      const selectors = args.tasks.map(String);
      if (selectors.length === 0) {
        // With --yes, no prompt would tell the learner which file is about to be replaced.
        if (args.yes)
          throw new UsageError(`With --yes, name the task to reset${await suchAs(context, `${EXAMPLE} --yes`)}.`);
        selectors.push((await resolveTask(context, undefined, EXAMPLE)).id);
      }
      finish(await resetTasks(context, selectors, args.yes));
    },
  );

interface Candidate {
  readonly task: Task;
  readonly starter: string;
  readonly status: StarterComparison;
}

/**
 * Restores the starters (the original stub files), asking before replacing an edited file unless `yes` is set. Asking
 * needs an interactive terminal or `askWith`.
 */
export async function resetTasks(
  context: CommandContext,
  selectors: readonly string[],
  yes: boolean,
  askWith?: (question: string) => Promise<Confirmation>,
): Promise<ExitCode> {
  const { terminal } = context;
  const candidates = await Promise.all(
    (await resolveTasks(context, selectors)).map((task) => loadCandidate(context, task)),
  );
  const needsConfirmation = candidates.some(({ status }) => status.kind === 'differs') && !yes;
  if (needsConfirmation && !askWith && !terminal.canAsk) {
    throw new UsageError(
      'Nothing was reset, because confirmation needs an interactive terminal. Use --yes to skip it.',
    );
  }
  let code: ExitCode = exitCodes.passed;
  for (const candidate of candidates) {
    if (candidate.status.kind === 'differs' && !yes) {
      const answer = await (askWith ?? askYesNo)(confirmationPrompt(context, candidate));
      if (answer === 'interrupted') {
        terminal.note('Interrupted: nothing more was changed.');
        return exitCodes.interrupted;
      }
      if (answer === 'no') {
        terminal.print([`${shownPath(context, candidate.task.submission)} was not changed.`]);
        continue;
      }
    }
    if (!(await reset(context, candidate))) code = exitCodes.failed;
  }
  return code;
}

async function loadCandidate({ root }: CommandContext, task: Task): Promise<Candidate> {
  const starter = await loadStarter(root, task);
  if (starter === null)
    throw new UsageError(`Can't generate the starter of ${task.id}: ${solutionFolder(task.id)} has no reference.`);
  return { task, starter, status: await compareWithStarter(task.submission, starter) };
}

function confirmationPrompt(context: CommandContext, { task, status }: Candidate): string {
  const lines = status.kind === 'differs' ? status.lines : 0;
  const differ = `${plural(lines, 'line')} of ${shownPath(context, task.submission)} ${lines === 1 ? 'differs' : 'differ'}`;
  return `${wrap(`${differ} from the starter. Restore the starter? [y/N]`, context.terminal.width - 2).join('\n')} `;
}

/** Restores one starter and prints the outcome. Returns whether the file now equals the starter. */
async function reset(context: CommandContext, { task, starter, status }: Candidate): Promise<boolean> {
  const { root, terminal } = context;
  const file = shownPath(context, task.submission);
  const printWrapped = (...messages: string[]): void =>
    terminal.print(messages.flatMap((one) => wrap(one, terminal.width)));
  const workFile = workFileOf(root, task);
  if (status.kind === 'same') {
    printWrapped(`${file} already matches the starter: nothing to reset.`);
  } else {
    const outcome = status.kind === 'refused' ? { problem: status.why } : await replaceWork(workFile, starter);
    if ('problem' in outcome) {
      printWrapped(`${file} was not reset. ${outcome.problem}`);
      return false;
    }
    const backup = outcome.backup === null ? '' : ` Your file is saved as ${shownPath(context, outcome.backup)}.`;
    printWrapped(
      status.kind === 'missing'
        ? `${file} was missing; the starter was restored.`
        : `${file} was reset to the starter.${backup}`,
    );
  }
  await dismissLostWork(workFile);
  if ((await listKeptWork(workFile)).length > 0)
    terminal.print([`To get your code back: npx grade restore ${shortId(task.id)}`]);
  return true;
}
