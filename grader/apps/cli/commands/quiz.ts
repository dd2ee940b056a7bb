import { randomInt } from 'node:crypto';
import { readPractice } from '../../../learning/progress/practice-store.ts';
import { readProgress } from '../../../learning/progress/progress.ts';
import { quizJson } from '../../../learning/report/quiz-documents.ts';
import { exitCodes, type ExitCode } from '../../../grading/results/exit-code.ts';
import { chooseSeed, familiarTopics, FRESH_SEED_LIMIT } from '../../../learning/study/quiz/choose-seed.ts';
import { OFFERED_WORDS, selectTopics } from '../../../learning/study/quiz/quiz-topics.ts';
import { createQuiz, QUESTION_COUNT_MAX } from '../../../learning/study/quiz/quiz.ts';
import { UsageError, requireInteger } from '../../../base/usage-error.ts';
import { loadCodeChanges } from '../../../grading/workbook/load-code-changes.ts';
import { practiseQuiz } from '../actions/practise-quiz.ts';
import { writeQuiz } from '../actions/write-quiz.ts';
import type { AddCommand, CommandContext } from '../command-context.ts';
import { openPrompt } from '../terminal/prompt.ts';
import { parseSeed } from '../../../grading/pipeline/suite-options.ts';

export const addCommand: AddCommand = (yargs, context, finish) =>
  yargs.command(
    'quiz [topic..]',
    'Answer generated questions, and have your answers checked',
    (command) =>
      command
        .positional('topic', {
          type: 'string',
          array: true,
          default: [] as string[],
          defaultDescription: 'the protocols that you have begun',
          describe: `${OFFERED_WORDS.join(', ')}, all, or a task's number`,
        })
        .options({
          count: {
            type: 'number',
            requiresArg: true,
            describe: 'Number of questions (default: 5, or one of each kind)',
          },
          seed: {
            type: 'number',
            requiresArg: true,
            describe: 'Repeat the quiz that printed this seed',
          },
          json: { type: 'boolean', default: false, describe: 'Print the questions and their keys as JSON' },
          format: { type: 'string', requiresArg: true, describe: 'markdown: write a sheet and a separate key' },
          out: {
            type: 'string',
            requiresArg: true,
            describe: "The sheet's file (default: .grade/quiz.md), or - to print it without a key",
          },
        })
        .epilogue(
          'Topics add up. But if you name only `changes` or `quorums`, a protocol or task narrows them, as in ' +
            '`changes raft`. `paxos` includes Multi-Paxos, and `bft` means PBFT and Tendermint. The ' +
            'topic `reads` is about what a client may read, so no protocol includes it. Name it separately.\n\n' +
            'With --seed, --json or --format, or before you have points, the default is all topics. ' +
            'To repeat a quiz, give the same seed and topics. An edition with other tasks has other `changes`.\n\n' +
            "You can answer as in `S2-S4`, `1 or 3` or `up to index 4`. A skipped question doesn't count. In " +
            'the JSON, the topic `acceptors` is named `paxos`.',
        )
        .example([
          ['$0 quiz all', 'Answer one question of each kind'],
          ['$0 quiz elections --count 10', 'Practise one kind'],
          ['$0 quiz pbft', 'Practise one protocol'],
          ['$0 quiz raft --format markdown --out week-3.md', 'Write week-3.md and week-3-key.md'],
        ]),
    async (args) => finish(await runQuiz(context, { ...args, topic: args.topic.join(' ') })),
  );

interface QuizArguments {
  readonly topic: string;
  readonly count: unknown;
  readonly seed: unknown;
  readonly json: boolean;
  readonly format: unknown;
  readonly out: string | undefined;
}

async function runQuiz(context: CommandContext, args: QuizArguments): Promise<ExitCode> {
  const { root, terminal } = context;
  const output = chooseOutput(args);
  const givenSeed = parseSeed(args.seed);
  const progress = await readProgress(root);
  // Seeded and exported quizzes are shared with others, so their topics must not depend on the learner's progress.
  const isPersonal = args.topic === '' && givenSeed === undefined && output === 'terminal' && terminal.canAsk;
  const familiar = isPersonal ? familiarTopics(progress) : [];
  const request = {
    topics: familiar.length > 0 ? familiar : selectTopics(args.topic),
    count: args.count === undefined ? undefined : requireInteger('--count', args.count, 1, QUESTION_COUNT_MAX),
  };
  const { tasks } = await context.loadTasks();
  const changes = await loadCodeChanges(
    root,
    tasks.map(({ id }) => id),
  );
  const seed =
    givenSeed ??
    chooseSeed(request, changes, { progress, practice: await readPractice(root) }, randomInt(FRESH_SEED_LIMIT));
  const quiz = createQuiz({ ...request, seed }, changes);
  if (quiz.count < (request.count ?? 0)) terminal.note(`This topic ends after question ${quiz.count}.`);
  if (output === 'json') terminal.printRaw(quizJson(quiz));
  if (output === 'markdown') await writeQuiz(context, quiz, args.out);
  if (output !== 'terminal') return exitCodes.passed;
  if (!terminal.canAsk)
    throw new UsageError(
      'A quiz needs an interactive terminal. To get the questions and their keys, add --format markdown or --json.',
    );
  if (familiar.length > 0)
    terminal.note('This quiz covers the protocols that you have begun. For more: npx grade quiz all');
  const prompt = openPrompt();
  try {
    return await practiseQuiz(context, quiz, changes, prompt.ask);
  } finally {
    prompt.close();
  }
}

function chooseOutput({ json, format, out }: QuizArguments): 'terminal' | 'json' | 'markdown' {
  if (Array.isArray(format) || Array.isArray(out))
    throw new UsageError('--format and --out can each be given only once.');
  if (format !== undefined && format !== 'markdown' && format !== 'json')
    throw new UsageError('A quiz has two formats: markdown and json.');
  if (json && format === 'markdown') throw new UsageError('Use either --json or --format markdown.');
  if (out !== undefined && format !== 'markdown') throw new UsageError('--out requires --format markdown.');
  return format ?? (json ? 'json' : 'terminal');
}
