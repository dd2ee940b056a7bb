import { starterOf } from '../../authoring/starter-of.ts';
import type { Task } from '../../results/model.ts';
import { putBack, standingOf, type Standing } from '../../progress/put-back.ts';
import { exitCodes, type ExitCode } from '../../results/exit-code.ts';
import { plural } from '../../support/plural.ts';
import { wrap } from '../../report/terminal/wrap.ts';
import { UsageError } from '../../support/usage-error.ts';
import { ask, type Answer } from '../terminal/ask.ts';
import { chosenTasks } from '../actions/chosen-tasks.ts';
import type { AddCommand, Session } from '../session.ts';
import { shownPath } from '../terminal/shown-path.ts';

export const addReset: AddCommand = (yargs, session, finish) =>
  yargs.command(
    'reset [tasks..]',
    "Restore a task's starter, after backing up your file to .grade/backup",
    (command) =>
      command
        .positional('tasks', {
          type: 'string',
          array: true,
          default: [] as string[],
          describe: 'Task numbers, names or folders, or `all`',
        })
        .option('yes', { type: 'boolean', default: false, describe: 'Skip the confirmation' })
        .example([
          ['$0 reset task-03', 'Start task 3 again'],
          ['$0 reset all --yes', 'Reset all tasks without confirmation'],
        ]),
    async (args) => {
      const words = args.tasks.map(String);
      if (words.length === 0) throw new UsageError('Name a task to reset, such as `npx grade reset task-03`.');
      finish(await resetTasks(session, words, args.yes));
    },
  );

interface Candidate {
  readonly task: Task;
  readonly starter: string;
  readonly standing: Standing;
}

/** Puts starters back, after a question where a file differs; without `askWith` somebody must be at the terminal for it. */
export async function resetTasks(
  session: Session,
  words: readonly string[],
  yes: boolean,
  askWith?: (question: string) => Promise<Answer>,
): Promise<ExitCode> {
  const { terminal } = session;
  const candidates = await Promise.all((await chosenTasks(session, words)).map((task) => look(session, task)));
  const asked = candidates.some(({ standing }) => standing.kind === 'differs') && !yes;
  if (asked && !askWith && !terminal.canAsk) {
    throw new UsageError(
      'Nothing was reset, because confirmation needs an interactive terminal. Use --yes to skip it.',
    );
  }
  let code: ExitCode = exitCodes.passed;
  for (const candidate of candidates) {
    if (candidate.standing.kind === 'differs' && !yes) {
      const answer = await (askWith ?? ask)(questionOf(session, candidate));
      if (answer === 'interrupted') {
        terminal.note('Interrupted: nothing more was changed.');
        return exitCodes.interrupted;
      }
      if (answer === 'no') {
        terminal.print([`${shownPath(session, candidate.task.submission)} was not changed.`]);
        continue;
      }
    }
    if (!(await reset(session, candidate))) code = exitCodes.failed;
  }
  return code;
}

async function look({ root }: Session, task: Task): Promise<Candidate> {
  const starter = await starterOf(root, task);
  if (starter === null)
    throw new UsageError(`Can't generate the starter of ${task.id}: solutions/${task.id} has no reference.`);
  return { task, starter, standing: await standingOf(task.submission, starter) };
}

function questionOf(session: Session, { task, standing }: Candidate): string {
  const lines = standing.kind === 'differs' ? standing.lines : 0;
  const differ = `${plural(lines, 'line')} of ${shownPath(session, task.submission)} ${lines === 1 ? 'differs' : 'differ'}`;
  return `${wrap(`${differ} from the starter. Restore the starter? [y/N]`, session.terminal.width - 2).join('\n')} `;
}

/** Answers whether the starter is in its place. */
async function reset(session: Session, { task, starter, standing }: Candidate): Promise<boolean> {
  const { root, terminal } = session;
  const file = shownPath(session, task.submission);
  const say = (...sentences: string[]): void => terminal.print(sentences.flatMap((one) => wrap(one, terminal.width)));
  if (standing.kind === 'same') {
    say(`${file} already matches the starter: nothing to reset.`);
    return true;
  }
  const done =
    standing.kind === 'refused' ? { problem: standing.why } : await putBack(root, task.id, task.submission, starter);
  if ('problem' in done) {
    say(`${file} was not reset. ${done.problem}`);
    return false;
  }
  if (done.backup === null) {
    say(`${file} was missing; the starter was restored.`);
    return true;
  }
  const backup = shownPath(session, done.backup);
  say(`${file} was reset to the starter. Your file is saved as ${backup}. To restore it:`);
  terminal.print([`  cp ${quoted(backup)} ${quoted(file)}`]);
  return true;
}

function quoted(path: string): string {
  return /^[\w./-]+$/.test(path) ? path : `'${path.replaceAll("'", "'\\''")}'`;
}
