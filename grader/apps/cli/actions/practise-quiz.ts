import { saveQuizOutcome } from '../../../learning/progress/practice-store.ts';
import { readProgress } from '../../../learning/progress/progress.ts';
import { taskStatuses } from '../../../learning/progress/task-status.ts';
import { describeScore, quizCommand } from '../../../learning/report/views/quiz-texts.ts';
import { exitCodes, type ExitCode } from '../../../grading/results/exit-code.ts';
import { lessonOf, PRODUCTION_LESSON } from '../../../learning/study/lesson.ts';
import type { Quiz } from '../../../learning/study/quiz/quiz.ts';
import { readWeakestTopics } from '../../../learning/study/read-history.ts';
import type { CodeChange } from '../../../grading/workbook/code-change.ts';
import type { CommandContext } from '../command-context.ts';
import { printMessage } from '../terminal/print-message.ts';
import type { Prompt } from '../terminal/prompt.ts';
import { reportOptions } from '../terminal/terminal.ts';
import { hasArchive } from '../../../grading/workbook/archive.ts';
import { askQuiz } from './ask-quiz.ts';

/** Asks the quiz, records each answer in the workbook, and prints a summary. */
export async function practiseQuiz(
  context: CommandContext,
  quiz: Quiz,
  changes: readonly CodeChange[],
  ask: Prompt['ask'],
): Promise<ExitCode> {
  const { root, terminal } = context;
  const { tasks } = await context.loadTasks();
  const statuses = taskStatuses(tasks, await readProgress(root));
  const lessons = [PRODUCTION_LESSON, ...tasks.map(lessonOf)];
  // A hand-out shows a solution only once its task is solved.
  const revealable = statuses.flatMap(({ task, best, max }) => (best === max || !hasArchive(root) ? task.id : []));
  let lastWarning: string | null = null;
  const { results, isInterrupted } = await askQuiz(quiz, {
    changes: changes.filter(({ task }) => revealable.includes(task)),
    ask,
    print: terminal.print,
    options: reportOptions(root, terminal),
    isSolved: (id) => statuses.some(({ task, best, max }) => task.id === id && best === max),
    lessonFolderOf: (id) => lessons.find((lesson) => lesson.id === id)?.folder,
    save: async (outcome) => {
      const warning = await saveQuizOutcome(root, outcome, new Date());
      if (warning !== null && warning !== lastWarning) terminal.note(warning);
      lastWarning = warning;
    },
  });
  const weakest = await readWeakestTopics(root, tasks);
  printMessage(context, describeScore(results));
  if (weakest !== null) {
    printMessage(context, weakest);
    terminal.print(['To practise: npx grade interview, or npx grade play --puzzle']);
  }
  terminal.print([`To repeat this quiz: ${quizCommand(quiz)}`]);
  return isInterrupted ? exitCodes.interrupted : exitCodes.passed;
}
