import { findChangedTasks } from '../../../learning/progress/changed-files.ts';
import { setCurrentTask, readProgress } from '../../../learning/progress/progress.ts';
import { TEXT } from '../../../learning/report/views/shared-texts.ts';
import { readTaskGoal } from '../../../learning/study/read-lesson.ts';
import { readHistory } from '../../../learning/study/history-store.ts';
import { stateOf } from '../../../learning/study/next-question.ts';
import { readAllQuestions } from '../../../learning/study/questions.ts';
import { exitCodes, type ExitCode } from '../../../grading/results/exit-code.ts';
import { jsonNext } from '../../../learning/report/json-study.ts';
import { electiveLines } from '../../../learning/report/terminal/notice-lines.ts';
import { nextLines } from '../../../learning/report/terminal/next-lines.ts';
import { completionText } from '../../../learning/report/views/progress-text.ts';
import {
  electiveStatuses,
  unmetPrerequisites,
  nextTask,
  omittedPrerequisites,
  taskStatuses,
} from '../../../learning/progress/task-status.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { offerLostWork } from '../actions/work-backups.ts';
import { resolveTask } from '../actions/resolve-tasks.ts';
import type { AddCommand, CommandContext } from '../command-context.ts';
import { reportOptions } from '../terminal/terminal.ts';

export const addCommand: AddCommand = (yargs, context, finish) =>
  yargs.command(
    'next [task]',
    'Show the next task, or choose the task to continue from',
    (command) =>
      command
        .positional('task', {
          type: 'string',
          describe: 'Number, name or folder of the task to continue from; an elective keeps your place among the tasks',
        })
        .option('json', { type: 'boolean', default: false, describe: 'Print the result as JSON' })
        .epilogue(
          'Unless you choose one, the next task is one whose prerequisites are done.\n\n' +
            "In the JSON, `last` and `best` are a task's latest and best points, and `changed` names what you " +
            'have edited since its last grading.',
        )
        .example([
          ['$0 next', 'Show the next task, its prerequisites and the number of questions due'],
          ['$0 next task-11', 'Continue from this task, even before its prerequisites'],
          ['$0 next --json', 'Print the next task as JSON'],
        ]),
    async ({ task, json }) => {
      const chosen = task === undefined ? null : await resolveTask(context, task, 'npx grade next task-11');
      const saveFailure = chosen && (await setCurrentTask(context.root, chosen));
      if (saveFailure !== null) context.terminal.note(saveFailure.sentence);
      finish(await showNext(context, json, chosen?.id));
      await offerLostWork(context);
    },
  );

async function showNext(
  { root, terminal, loadTasks }: CommandContext,
  json: boolean,
  chosenId?: string,
): Promise<ExitCode> {
  const [{ tasks, broken }, progress, { problem, ...history }] = await Promise.all([
    loadTasks(),
    readProgress(root),
    readHistory(root),
  ]);
  for (const warning of [...broken.map(({ message }) => message), ...(problem === null ? [] : [problem])])
    terminal.note(warning);
  if (tasks.length === 0) throw new UsageError(TEXT.noTasks);
  const changed = await findChangedTasks(root, tasks, progress);
  const statuses = taskStatuses(tasks, progress, changed);
  const electives = electiveStatuses(statuses);
  const chosenElective = electives.find(({ task, isDone }) => task.id === chosenId && !isDone);
  const next = chosenElective ?? nextTask(statuses);
  const now = new Date();
  const questions = await readAllQuestions(root, tasks);
  const suggestion = {
    next,
    completion: completionText(statuses),
    changed,
    missing: next ? unmetPrerequisites(next, statuses) : [],
    omitted: next ? omittedPrerequisites(next.task, tasks) : [],
    goal: next ? readTaskGoal(next.task) : '',
    due: questions.filter((one) => stateOf(one, history, now) === 'due').length,
  };
  const options = reportOptions(root, terminal);
  if (json) terminal.printRaw(jsonNext(suggestion, electives));
  else terminal.print([...nextLines(suggestion, options), ...(chosenElective ? [] : electiveLines(statuses, options))]);
  return broken.length > 0 ? exitCodes.graderError : exitCodes.passed;
}
