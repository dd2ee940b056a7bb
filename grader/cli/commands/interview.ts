import { randomInt } from 'node:crypto';
import { writeReview, readReviews } from '../../study/review-store.ts';
import { shuffleQuestions } from '../../study/next-question.ts';
import { searchQuestions } from '../../study/search-questions.ts';
import { readQuestions, type Question } from '../../study/questions.ts';
import { exitCodes, type ExitCode } from '../../results/exit-code.ts';
import { jsonQuestions } from '../../report/json-study.ts';
import { questionListLines } from '../../report/terminal/question-lines.ts';
import { wrap } from '../../report/terminal/wrap.ts';
import { UsageError } from '../../support/usage-error.ts';
import { drill, type DrillContext } from '../actions/drill.ts';
import { openPrompt } from '../terminal/prompt.ts';
import type { AddCommand, Session } from '../session.ts';
import { reportOptions } from '../terminal/terminal.ts';

export const addInterview: AddCommand = (yargs, session, finish) =>
  yargs.command(
    'interview [topic..]',
    'Practise interview questions with spaced repetition',
    (command) =>
      command
        .positional('topic', {
          type: 'string',
          array: true,
          default: [] as string[],
          describe: 'A task, a subtrack, a concept, or words from a question',
        })
        .option('list', {
          type: 'boolean',
          default: false,
          describe: 'List the questions and their due dates',
        })
        .option('shuffle', { type: 'boolean', default: false, describe: 'Ask the questions in random order' })
        .option('json', {
          type: 'boolean',
          default: false,
          describe: 'Print questions, answers and dates as JSON',
        })
        .example([
          ['$0 interview', 'Practise due questions, then new ones'],
          ['$0 interview task-03', "Practise one task's questions"],
          ['$0 interview byzantine --list', 'List all questions about a topic'],
        ]),
    async (args) => finish(await interview(session, { ...args, topic: args.topic.map(String).join(' ') })),
  );

interface InterviewArguments {
  readonly topic: string;
  readonly list: boolean;
  readonly shuffle: boolean;
  readonly json: boolean;
}

async function interview(session: Session, { topic, list, shuffle, json }: InterviewArguments): Promise<ExitCode> {
  const { root, terminal } = session;
  const options = reportOptions(root, terminal);
  const chosen = await resolveQuestions(session, topic);
  const questions = shuffle ? shuffleQuestions(chosen, randomInt(2 ** 32)) : chosen;
  const { reviewOf, problem } = await readReviews(root);
  if (!json && !list && !terminal.canAsk) {
    throw new UsageError(
      'Practice needs an interactive terminal. `npx grade interview --list` prints the questions; their answers are in the interview.md of each task.',
    );
  }
  if (problem !== null) printNote(session, problem);
  if (json) terminal.printRaw(jsonQuestions(questions, reviewOf));
  else if (list) terminal.print(questionListLines(questions, reviewOf, new Date(), options));
  if (json || list) return exitCodes.passed;
  const prompt = openPrompt();
  try {
    return (await runDrill(session, questions, prompt.ask)) === 'interrupted'
      ? exitCodes.interrupted
      : exitCodes.passed;
  } finally {
    prompt.close();
  }
}

/** Drills the questions and saves when each is due next. */
export async function runDrill(
  session: Session,
  questions: readonly Question[],
  ask: DrillContext['ask'],
): Promise<'done' | 'interrupted'> {
  const { root, terminal } = session;
  const { createFsrsScheduler } = await import('../../study/fsrs-schedule.ts');
  const { reviewOf } = await readReviews(root);
  return drill(
    {
      questions,
      reviewOf,
      schedule: createFsrsScheduler(),
      now: () => new Date(),
      ask,
      print: terminal.print,
      saveReview: createReviewSaver(session),
    },
    reportOptions(root, terminal),
  );
}

async function resolveQuestions({ root, cwd, loadTasks }: Session, topic: string): Promise<readonly Question[]> {
  const { tasks } = await loadTasks();
  const questions = await readQuestions(tasks);
  if (questions.length === 0) throw new UsageError('There are no interview questions in this workbook yet.');
  const chosen = topic === '' ? questions : searchQuestions(topic, tasks, questions, { root, cwd });
  if (typeof chosen === 'string') throw new UsageError(chosen);
  return chosen;
}

/** Returns a function that saves a review and prints each distinct warning only once. */
function createReviewSaver(session: Session): DrillContext['saveReview'] {
  const printed = new Set<string>();
  return async (question, review) => {
    const message = await writeReview(session.root, question, review);
    if (message === null || printed.has(message)) return;
    printed.add(message);
    printNote(session, message);
  };
}

function printNote({ terminal }: Session, message: string): void {
  for (const line of wrap(message, terminal.width)) terminal.note(line);
}
