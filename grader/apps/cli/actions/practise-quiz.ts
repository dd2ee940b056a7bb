import { exitCodes, type ExitCode } from '../../../grading/results/exit-code.ts';
import { hasArchive } from '../../../grading/workbook/archive.ts';
import type { CodeChange } from '../../../grading/workbook/code-change.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { saveQuizOutcome } from '../../../learning/progress/practice-store.ts';
import { readProgress } from '../../../learning/progress/progress.ts';
import { taskStatuses } from '../../../learning/progress/task-status.ts';
import type { QuizOutcome } from '../../../learning/progress/weak-spots.ts';
import { hunkLines } from '../../../learning/report/terminal/layout/code-lines.ts';
import type { ReportOptions } from '../../../learning/report/terminal/layout/paint.ts';
import { feedbackLines, quizParagraph, quizQuestionLines } from '../../../learning/report/terminal/study/quiz-lines.ts';
import { describeScore, quizCommand, spoilerWarning } from '../../../learning/report/views/quiz-texts.ts';
import { TEXT } from '../../../learning/report/views/shared-texts.ts';
import { readWeakestTopics } from '../../../learning/study/history-store.ts';
import { lessonOf, PRODUCTION_LESSON } from '../../../learning/study/lesson.ts';
import { checkAnswer, describeForm, parseAnswer } from '../../../learning/study/quiz/answer.ts';
import type { Answer, QuizQuestion } from '../../../learning/study/quiz/question.ts';
import type { Quiz } from '../../../learning/study/quiz/quiz.ts';
import type { CommandContext } from '../command-context.ts';
import { printMessage } from '../terminal/print-message.ts';
import { isQuit, type Prompt } from '../terminal/prompt.ts';
import { reportOptions } from '../terminal/terminal.ts';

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
  if (results.length > 0) terminal.print([`${TEXT.seeRecord}: npx grade report`]);
  terminal.print([`To repeat this quiz: ${quizCommand(quiz)}`]);
  return isInterrupted ? exitCodes.interrupted : exitCodes.passed;
}

export interface QuizContext {
  /** The changes whose code the learner may ask for. */
  readonly changes: readonly CodeChange[];
  readonly isSolved: (taskId: string) => boolean;
  /** Returns undefined for a lesson that this edition leaves out. */
  readonly lessonFolderOf: (id: string) => string | undefined;
  readonly ask: Prompt['ask'];
  readonly print: (lines: readonly string[]) => void;
  /** Awaited before the next question is asked. */
  readonly save: (outcome: QuizOutcome) => Promise<void>;
  readonly options: ReportOptions;
}

export interface QuizEnding {
  /** Whether each answered question was answered correctly. */
  readonly results: readonly boolean[];
  readonly isInterrupted: boolean;
}

const SKIP = /^(?:skip|idk|no idea|(?:i )?don['’]?t know)$/;

type Stop = 'quit' | 'interrupted';

/** Asks the questions until none is left or the learner quits. A skipped question is explained, but not counted. */
export async function askQuiz(quiz: Quiz, context: QuizContext): Promise<QuizEnding> {
  const { lessonFolderOf, print, save, options } = context;
  const results: boolean[] = [];
  for (const question of quiz.questions()) {
    // Without a pause, the next question would push the explanation off the screen.
    const pause = question.number > 1 && (await readLine(context, 'Enter for the next question, q to quit'));
    if (typeof pause === 'string') return { results, isInterrupted: pause === 'interrupted' };
    print(quizQuestionLines(question, quiz.count, options));
    const answer = await readAnswer(context, question);
    if (typeof answer === 'string') return { results, isInterrupted: answer === 'interrupted' };
    const feedback = checkAnswer(question, answer);
    const { isCorrect, outcome } = feedback;
    print([...feedbackLines(feedback, lessonFolderOf(outcome.lesson), options), '']);
    if (answer === null) continue;
    results.push(isCorrect);
    await save(outcome);
  }
  return { results, isInterrupted: false };
}

/** Asks until the input can be read. Returns null if the learner skips the question. */
async function readAnswer(context: QuizContext, { form, change: name }: QuizQuestion): Promise<Answer | null | Stop> {
  const { changes, print, options } = context;
  const change = changes.find((one) => one.name === name && one.diff);
  for (;;) {
    const line = await readLine(context, `Your answer (or ${change ? 'code, ' : ''}skip, q)`);
    if (typeof line === 'string') return line;
    const answer = parseAnswer(form, line.text);
    if (answer || SKIP.test(line.text)) return answer;
    if (change && line.text === 'code') {
      const stop = await showCode(context, change);
      if (stop) return stop;
    } else print(quizParagraph(`That can't be read as an answer, so it doesn't count. ${describeForm(form)}`, options));
  }
}

async function showCode(context: QuizContext, { task, diff = [] }: CodeChange): Promise<Stop | undefined> {
  const { isSolved, print, options } = context;
  if (!isSolved(task)) {
    print(quizParagraph(spoilerWarning(shortId(task)), options));
    const line = await readLine(context, 'Show it anyway? y/N');
    if (typeof line === 'string') return line;
    if (!/^y(es)?$/.test(line.text)) return undefined;
  }
  print([...diff.flatMap((hunk) => ['', ...hunkLines(hunk, options.paint)]), '']);
  return undefined;
}

async function readLine({ ask }: QuizContext, label: string): Promise<{ readonly text: string } | Stop> {
  const reply = await ask(`  ${label}> `);
  if (reply.kind === 'interrupted') return 'interrupted';
  return reply.kind === 'ended' || isQuit(reply.text) ? 'quit' : { text: reply.text.trim().toLowerCase() };
}
