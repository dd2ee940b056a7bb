import { goTo, readProgress } from '../../progress/progress.ts';
import { goalOf } from '../../study/goal.ts';
import { readReviews } from '../../study/kept-reviews.ts';
import { isDue } from '../../study/next-question.ts';
import { readQuestions } from '../../study/questions.ts';
import { exitCodes, type ExitCode } from '../../results/exit-code.ts';
import { jsonNext } from '../../report/json-reading.ts';
import { nextLines } from '../../report/terminal/next-lines.ts';
import { missingFor, nextTask, standingsOf } from '../../progress/task-standing.ts';
import { UsageError } from '../../support/usage-error.ts';
import { chosenTask } from '../actions/chosen-tasks.ts';
import type { AddCommand, Session } from '../session.ts';
import { reportOptions } from '../terminal/terminal.ts';

export const addNext: AddCommand = (yargs, session, finish) =>
  yargs.command(
    'next [task]',
    'Show the next task, or choose the task to continue from',
    (command) =>
      command
        .positional('task', { type: 'string', describe: 'Number, name or folder of the task to continue from' })
        .option('json', { type: 'boolean', default: false, describe: 'Print the result as JSON' })
        .example([
          ['$0 next', 'Show the next task, its prerequisites and the number of questions due'],
          ['$0 next task-11', 'Continue with Paxos; skipped tasks come last'],
          ['$0 next --json', 'Print the next task as JSON'],
        ]),
    async ({ task, json }) => {
      const unsaved =
        task === undefined ? null : await goTo(session.root, await chosenTask(session, task, 'npx grade next task-11'));
      if (unsaved !== null) session.terminal.note(unsaved.sentence);
      finish(await showNext(session, json));
    },
  );

async function showNext({ root, terminal, loadTasks }: Session, json: boolean): Promise<ExitCode> {
  const [{ tasks, broken }, progress, { reviewOf, problem }] = await Promise.all([
    loadTasks(),
    readProgress(root),
    readReviews(root),
  ]);
  for (const sentence of [...broken.map(({ message }) => message), ...(problem === null ? [] : [problem])])
    terminal.note(sentence);
  if (tasks.length === 0) throw new UsageError('There are no tasks in this workbook yet.');
  const standings = standingsOf(tasks, progress);
  const next = nextTask(standings);
  const now = new Date();
  const questions = await readQuestions(tasks);
  const way = {
    next,
    missing: next ? missingFor(next, standings) : [],
    goal: next ? await goalOf(next.task) : '',
    due: questions.filter((one) => isDue(reviewOf(one), now)).length,
  };
  if (json) terminal.printRaw(jsonNext(way));
  else terminal.print(nextLines(way, reportOptions(root, terminal)));
  return broken.length > 0 ? exitCodes.graderError : exitCodes.passed;
}
