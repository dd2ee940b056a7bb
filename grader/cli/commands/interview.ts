import { randomInt } from 'node:crypto';
import { keepReview, readReviews } from '../../study/kept-reviews.ts';
import { shuffled } from '../../study/next-question.ts';
import { questionsAbout } from '../../study/questions-about.ts';
import { readQuestions, type Question } from '../../study/questions.ts';
import { exitCodes, type ExitCode } from '../../results/exit-code.ts';
import { jsonQuestions } from '../../report/json-reading.ts';
import { questionListLines } from '../../report/terminal/question-lines.ts';
import { wrap } from '../../report/terminal/wrap.ts';
import { UsageError } from '../../support/usage-error.ts';
import { drill, type DrillDesk } from '../actions/drill.ts';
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
  const chosen = await chosenQuestions(session, topic);
  const questions = shuffle ? shuffled(chosen, randomInt(2 ** 32)) : chosen;
  const { reviewOf, problem } = await readReviews(root);
  if (!json && !list && !terminal.canAsk) {
    throw new UsageError(
      'Practice needs an interactive terminal. `npx grade interview --list` prints the questions; their answers are in the interview.md of each task.',
    );
  }
  if (problem !== null) remark(session, problem);
  if (json) terminal.printRaw(jsonQuestions(questions, reviewOf));
  else if (list) terminal.print(questionListLines(questions, reviewOf, new Date(), options));
  if (json || list) return exitCodes.passed;
  const prompt = openPrompt();
  try {
    return (await practise(session, questions, prompt.ask)) === 'interrupted'
      ? exitCodes.interrupted
      : exitCodes.passed;
  } finally {
    prompt.close();
  }
}

/** Asks these questions, and keeps when each is to be asked again. */
export async function practise(
  session: Session,
  questions: readonly Question[],
  ask: DrillDesk['ask'],
): Promise<'done' | 'interrupted'> {
  const { root, terminal } = session;
  const { fsrsSchedule } = await import('../../study/fsrs-schedule.ts');
  const { reviewOf } = await readReviews(root);
  return drill(
    {
      questions,
      reviewOf,
      schedule: fsrsSchedule(),
      now: () => new Date(),
      ask,
      print: terminal.print,
      keep: keeper(session),
    },
    reportOptions(root, terminal),
  );
}

async function chosenQuestions({ root, cwd, loadTasks }: Session, topic: string): Promise<readonly Question[]> {
  const { tasks } = await loadTasks();
  const questions = await readQuestions(tasks);
  if (questions.length === 0) throw new UsageError('There are no interview questions in this workbook yet.');
  const chosen = topic === '' ? questions : questionsAbout(topic, tasks, questions, { root, cwd });
  if (typeof chosen === 'string') throw new UsageError(chosen);
  return chosen;
}

/** Says once, and not after every answer, that nothing can be kept. */
function keeper(session: Session): DrillDesk['keep'] {
  const said = new Set<string>();
  return async (question, review) => {
    const sentence = await keepReview(session.root, question, review);
    if (sentence === null || said.has(sentence)) return;
    said.add(sentence);
    remark(session, sentence);
  };
}

function remark({ terminal }: Session, sentence: string): void {
  for (const line of wrap(sentence, terminal.width)) terminal.note(line);
}
