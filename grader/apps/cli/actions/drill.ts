import { TEXT } from '../../../learning/report/views/shared-texts.ts';
import {
  DrillQueue,
  NEW_QUESTIONS_MAX,
  type RatedAnswer,
  type DrillPlan,
} from '../../../learning/study/drill-queue.ts';
import type { StudyHistory } from '../../../learning/study/history.ts';
import type { Question } from '../../../learning/study/questions.ts';
import { grades, reviewsByGrade, type Grade, type ReviewScheduler } from '../../../learning/study/review.ts';
import {
  answerLines,
  drillSummaryLines,
  gradeLines,
  nothingDueLines,
  questionLines,
  weakestTopicsLines,
  welcomeLines,
} from '../../../learning/report/terminal/study/question-lines.ts';
import type { ReportOptions } from '../../../learning/report/terminal/layout/paint.ts';
import { wrap } from '../../../learning/report/terminal/layout/wrap.ts';
import { isQuit, type Prompt } from '../terminal/prompt.ts';

export interface DrillContext extends DrillPlan<Question> {
  readonly history: StudyHistory;
  readonly schedule: ReviewScheduler;
  readonly now: () => Date;
  readonly ask: Prompt['ask'];
  readonly print: (lines: readonly string[]) => void;
  /** Saves a rating. Awaited before the next question is asked. */
  readonly saveAnswer: (question: Question, answer: RatedAnswer) => Promise<void>;
  /** Names the weakest topics, given the ratings saved so far. */
  readonly weakestTopics: () => Promise<string | null>;
}

/**
 * Runs a spaced-repetition drill: asks the due questions, then some new ones, until none is left or the learner quits.
 */
export async function drill(context: DrillContext, options: ReportOptions): Promise<'done' | 'interrupted'> {
  const { now, print, saveAnswer } = context;
  const queue = new DrillQueue(context, context.history);
  const weakestLines = async (): Promise<readonly string[]> =>
    weakestTopicsLines(await context.weakestTopics(), options);
  const first = queue.next(now());
  const { deferred, next: due } = queue.summary(now());
  if (!first) {
    if (due) print([...nothingDueLines(context.questions, due, now(), options), ...(await weakestLines())]);
    return 'done';
  }
  print(welcomeLines(context.questions, context.history, now(), options, deferred > 0 ? NEW_QUESTIONS_MAX : null));
  let interrupted = false;
  for (let question: Question | null = first; question; question = queue.next(now())) {
    const answer = await askQuestion(context, question, queue, options);
    if (typeof answer === 'string') {
      interrupted = answer === 'interrupted';
      break;
    }
    queue.record(question, answer);
    await saveAnswer(question, answer);
  }
  print([...drillSummaryLines(queue.summary(now()), now(), options), ...(await weakestLines())]);
  return interrupted ? 'interrupted' : 'done';
}

/** Shows a question, waits for any input, shows the model answer and asks the learner for a rating. */
async function askQuestion(
  { schedule, now, ask, print }: DrillContext,
  question: Question,
  queue: DrillQueue<Question>,
  options: ReportOptions,
): Promise<RatedAnswer | 'quit' | 'interrupted'> {
  const review = queue.reviewOf(question);
  print(
    questionLines(question, { review, reason: queue.reasonOf(question), left: queue.summary(now()).left }, options),
  );
  const reply = await ask('  Enter for the answer, q to quit> ');
  if (reply.kind !== 'line') return reply.kind === 'interrupted' ? 'interrupted' : 'quit';
  if (isQuit(reply.text)) return 'quit';
  print(answerLines(question, options));
  const at = now();
  const reviews = reviewsByGrade(schedule, review, at);
  print(gradeLines(reviews, at, options));
  for (;;) {
    const input = await ask(
      `  ${TEXT.howDidItGo} 1 to 4, q to quit> `,
      (text) => isQuit(text) || parseGrade(text) !== undefined,
    );
    if (input.kind !== 'line') return input.kind === 'interrupted' ? 'interrupted' : 'quit';
    if (isQuit(input.text)) return 'quit';
    const grade = parseGrade(input.text);
    if (grade) return { grade, review: reviews[grade] };
    print(
      wrap(
        "Type 1, 2, 3 or 4 (or the rating's name), or q to quit without rating this question.",
        options.width - 2,
      ).map((line) => `  ${line}`),
    );
  }
}

function parseGrade(text: string): Grade | undefined {
  const word = text.trim().toLowerCase();
  return grades.find((grade, i) => word === grade || word === String(i + 1));
}
