import type { Task } from '../../results/model.ts';
import { readProgress, startOn } from '../../progress/progress.ts';
import { exitCodes } from '../../results/exit-code.ts';
import { nextTask, standingsOf } from '../../progress/task-standing.ts';
import { UsageError } from '../../support/usage-error.ts';
import { chosenTasks } from '../actions/chosen-tasks.ts';
import { chosenIsolation } from '../actions/isolation.ts';
import { runOptions, suiteOptions } from '../options.ts';
import type { AddCommand, Session } from '../session.ts';
import { watchTasks } from '../watch/watch-tasks.ts';

export const addWatch: AddCommand = (yargs, session, finish) =>
  yargs.command(
    'watch [tasks..]',
    'Grade a task again whenever you save it',
    (command) =>
      command
        .positional('tasks', {
          type: 'string',
          array: true,
          default: [] as string[],
          describe: 'One task, named as for grade; the next one unless given',
        })
        .options({
          seeds: runOptions.seeds,
          seed: runOptions.seed,
          isolated: runOptions.isolated,
          unsafe: runOptions.unsafe,
        })
        .option('poll', {
          type: 'boolean',
          default: false,
          describe: 'Check the file several times a second, for systems that do not report saves',
        })
        .example([
          ['$0 watch', 'The next task'],
          ['$0 watch task-03', 'This one; the keys stand below its report'],
        ]),
    async (args) => {
      const options = suiteOptions(args);
      const task = await chosenTask(session, args.tasks.map(String));
      const host = await chosenIsolation(session, args);
      if (task) return finish(await watchTasks(session, task, { options, poll: args.poll, ...(host && { host }) }));
      session.terminal.print(['All tasks are solved. Name one to watch it all the same: npx grade watch task-03']);
      finish(exitCodes.passed);
    },
  );

async function chosenTask(session: Session, words: readonly string[]): Promise<Task | null> {
  if (words.length === 0) {
    const [{ tasks }, progress] = await Promise.all([session.loadTasks(), readProgress(session.root)]);
    if (tasks.length === 0) throw new UsageError('There are no tasks in this workbook yet.');
    return nextTask(standingsOf(tasks, progress))?.task ?? null;
  }
  const [task, ...more] = await chosenTasks(session, words);
  if (!task || more.length > 0) throw new UsageError('Name one task to watch, such as `npx grade watch task-03`.');
  await startOn(session.root, (await session.loadTasks()).tasks, task);
  return task;
}
