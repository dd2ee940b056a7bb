import { randomInt } from 'node:crypto';
import { readHistory, readWeakestTopics, writeReview } from '../../../learning/study/history-store.ts';
import { readGlossaryNames } from '../../../learning/study/glossary.ts';
import { planDrill, type DrillPlan } from '../../../learning/study/drill-queue.ts';
import { isQuestion } from '../../../learning/study/search/is-question.ts';
import type { CardSelection } from '../../../learning/study/search/card-search.ts';
import { hasFilter, searchQuestions } from '../../../learning/study/search-questions.ts';
import { readAllQuestions, type Question } from '../../../learning/study/questions.ts';
import { exitCodes, type ExitCode } from '../../../grading/results/exit-code.ts';
import { jsonQuestions } from '../../../learning/report/json-study.ts';
import { questionListLines } from '../../../learning/report/terminal/study/question-lines.ts';
import { wrap } from '../../../learning/report/terminal/layout/wrap.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { selectTasks } from '../../../grading/workbook/select.ts';
import { lookUp, withClosestAnswers } from '../actions/look-up.ts';
import { drill, type DrillContext } from '../actions/drill.ts';
import { openPrompt } from '../terminal/prompt.ts';
import type { AddCommand, CommandContext } from '../command-context.ts';
import { reportOptions } from '../terminal/terminal.ts';

export const addCommand: AddCommand = (yargs, context, finish) =>
  yargs.command(
    'interview [topic..]',
    'Practise interview questions with spaced repetition',
    (command) =>
      command
        .positional('topic', {
          type: 'string',
          array: true,
          default: [] as string[],
          describe: 'Tasks (3, 1-10), core, production, or a question in your own words',
        })
        .option('list', {
          type: 'boolean',
          default: false,
          describe: 'List the questions and their due dates',
        })
        .option('all', {
          type: 'boolean',
          default: false,
          describe: 'Ask every selected question, due or not; ratings count as usual',
        })
        .option('shuffle', { type: 'boolean', default: false, describe: 'Ask the questions in random order' })
        .option('json', {
          type: 'boolean',
          default: false,
          describe: 'Print questions, answers and dates as JSON',
        })
        .epilogue(
          'Weak spots come from wrong quiz answers and from mistakes in your code. Right answers clear them, and ' +
            'solving a task clears its mistakes. A session has up to ten new questions, core ones first.\n\n' +
            'Filters combine, as in `core 1-5`. A question lists its three best answers, and asks the cards among them, due or not. ' +
            'A broad topic, such as `raft`, follows the schedule.',
        )
        .example([
          ['$0 interview', 'Practise weak spots and due questions, then new ones'],
          ['$0 interview core', 'Practise the most important questions'],
          ['$0 interview core --all', 'Rehearse them all before an interview'],
          ['$0 interview design', 'Practise the system design questions'],
          ['$0 interview task-03', "Practise one task's questions"],
          ['$0 interview byzantine --list', 'List all questions about a topic'],
        ]),
    async (args) => finish(await interview(context, { ...args, topic: args.topic.map(String).join(' ') })),
  );

interface InterviewArguments {
  readonly topic: string;
  readonly list: boolean;
  readonly all: boolean;
  readonly shuffle: boolean;
  readonly json: boolean;
}

async function interview(
  context: CommandContext,
  { topic, list, all, shuffle, json }: InterviewArguments,
): Promise<ExitCode> {
  const { root, terminal } = context;
  const options = reportOptions(root, terminal);
  let chosen = await resolveQuestions(context, topic);
  // Without a terminal nothing can be asked, so a card's own question is answered like any other.
  const printsAnswer = !terminal.canAsk && !list && isQuestion(topic);
  const isFreeText = !hasFilter(topic) && (typeof chosen === 'string' || chosen.isGuess === true || printsAnswer);
  if (isFreeText && !json) {
    const notFound = typeof chosen === 'string' ? chosen : undefined;
    const cards = await lookUp(context, { query: topic, notFound, reveals: !list && !terminal.canAsk });
    if (list || !terminal.canAsk || cards.length === 0) return exitCodes.passed;
    terminal.print(['']);
    chosen = { questions: cards, best: cards };
  }
  if (typeof chosen === 'string')
    throw new UsageError(isFreeText ? await withClosestAnswers(context, topic, chosen) : chosen);
  const history = await readHistory(root);
  const plan = planDrill(chosen, history, { asksAll: all, shuffleSeed: shuffle ? randomInt(2 ** 32) : undefined });
  const { questions } = shuffle ? plan : chosen;
  if (!json && !list && !terminal.canAsk) {
    throw new UsageError(
      'Practice needs an interactive terminal. `npx grade interview --list` prints the questions; their answers are in the interview.md of each task.',
    );
  }
  if (history.problem !== null) printNote(context, history.problem);
  if (json) terminal.printRaw(jsonQuestions(questions, history));
  else if (list) terminal.print(questionListLines(questions, history, new Date(), options));
  if (json || list) return exitCodes.passed;
  const prompt = openPrompt();
  try {
    return (await runDrill(context, plan, prompt.ask)) === 'interrupted' ? exitCodes.interrupted : exitCodes.passed;
  } finally {
    prompt.close();
  }
}

/** Drills the questions and saves when each is due next. */
export async function runDrill(
  context: CommandContext,
  plan: DrillPlan<Question>,
  ask: DrillContext['ask'],
): Promise<'done' | 'interrupted'> {
  const { root, terminal } = context;
  const { createFsrsScheduler } = await import('../../../learning/study/fsrs-schedule.ts');
  const { tasks } = await context.loadTasks();
  return drill(
    {
      ...plan,
      history: await readHistory(root),
      schedule: createFsrsScheduler(),
      now: () => new Date(),
      ask,
      print: terminal.print,
      saveAnswer: createAnswerSaver(context),
      weakestTopics: () => readWeakestTopics(root, tasks),
    },
    reportOptions(root, terminal),
  );
}

/** Returns a message if no card matches. */
async function resolveQuestions(context: CommandContext, topic: string): Promise<CardSelection<Question> | string> {
  const { root, cwd, loadTasks } = context;
  const { tasks } = await loadTasks();
  const questions = await readAllQuestions(root, tasks);
  if (questions.length === 0) throw new UsageError('There are no interview questions in this workbook yet.');
  const ids = tasks.map(({ id }) => id);
  // Inside a task's folder any word would resolve as a path to it, so only words that look like paths are resolved.
  const resolvePath = (word: string): string =>
    /^\.|[/\\]/.test(word) ? (selectTasks([word], ids, { root, cwd }).ids[0] ?? word) : word;
  const resolved = topic.split(' ').map(resolvePath).join(' ');
  return searchQuestions(
    resolved,
    tasks,
    questions,
    '`npx grade interview --list` shows them all.',
    await readGlossaryNames(root),
  );
}

/** Returns a function that saves a rating and prints each distinct warning only once. */
function createAnswerSaver(context: CommandContext): DrillContext['saveAnswer'] {
  const printed = new Set<string>();
  const warn = (message: string | null): void => {
    if (message === null || printed.has(message)) return;
    printed.add(message);
    printNote(context, message);
  };
  return async (question, { review }) => {
    warn(await writeReview(context.root, question, review));
  };
}

function printNote({ terminal }: CommandContext, message: string): void {
  for (const line of wrap(message, terminal.width)) terminal.note(line);
}
