import { isDue, nextDue, nextQuestion, type ReviewOf } from '../../study/next-question.ts';
import type { Question } from '../../study/questions.ts';
import { grades, type Grade, type Review, type Schedule } from '../../study/review.ts';
import {
  answerLines,
  farewellLines,
  gradeLines,
  nothingDueLines,
  questionLines,
  welcomeLines,
} from '../../report/terminal/question-lines.ts';
import type { ReportOptions } from '../../report/terminal/paint.ts';
import { wrap } from '../../report/terminal/wrap.ts';
import type { Prompt } from '../terminal/prompt.ts';

export interface DrillDesk {
  /** In the order in which they are asked. */
  readonly questions: readonly Question[];
  readonly reviewOf: ReviewOf;
  readonly schedule: Schedule;
  readonly now: () => Date;
  readonly ask: Prompt['ask'];
  readonly print: (lines: readonly string[]) => void;
  /** Is told of each answer before the next question is asked. */
  readonly keep: (question: Question, review: Review) => Promise<void>;
}

/** What is new today is due again tomorrow: all of it at once would be too much then. */
const NEW_AT_A_TIME = 10;

/** Asks what is due, then some of what is new, until there is nothing more or the learner has had enough. */
export async function drill(desk: DrillDesk, options: ReportOptions): Promise<'done' | 'interrupted'> {
  const { now, print, keep } = desk;
  const fresh = desk.questions.filter((one) => !desk.reviewOf(one));
  const kept = new Set(fresh.slice(NEW_AT_A_TIME));
  const questions = desk.questions.filter((one) => !kept.has(one));
  const answered = new Map<Question, Answer>();
  const given: Grade[] = [];
  const reviewOf: ReviewOf = (question) => answered.get(question)?.review ?? desk.reviewOf(question);
  /** It comes back before the end, though its minute may not be over. */
  const isForgotten = (question: Question): boolean => answered.get(question)?.grade === 'again';
  const next = (): Question | null => nextQuestion(questions, reviewOf, now()) ?? questions.find(isForgotten) ?? null;
  const left = (): number =>
    questions.filter((one) => !reviewOf(one) || isDue(reviewOf(one), now()) || isForgotten(one)).length;
  const first = next();
  const due = nextDue(questions, reviewOf);
  if (!first) {
    if (due) print(nothingDueLines(questions, due, now(), options));
    return 'done';
  }
  print(welcomeLines(desk.questions, reviewOf, now(), options, kept.size > 0 ? NEW_AT_A_TIME : null));
  let interrupted = false;
  for (let question: Question | null = first; question; question = next()) {
    const answer = await askOne(desk, question, reviewOf(question), left(), options);
    if (typeof answer === 'string') {
      interrupted = answer === 'interrupted';
      break;
    }
    given.push(answer.grade);
    answered.set(question, answer);
    await keep(question, answer.review);
  }
  print(farewellLines({ given, left: left(), kept: kept.size, next: nextDue(questions, reviewOf) }, now(), options));
  return interrupted ? 'interrupted' : 'done';
}

interface Answer {
  readonly grade: Grade;
  readonly review: Review;
}

/** A question, whatever is said to it, the model answer, and how it went. */
async function askOne(
  { schedule, now, ask, print }: DrillDesk,
  question: Question,
  review: Review | undefined,
  left: number,
  options: ReportOptions,
): Promise<Answer | 'quit' | 'interrupted'> {
  print(questionLines(question, review, left, options));
  const said = await ask('  Enter for the answer, q to quit> ');
  if (said.kind !== 'line') return said.kind === 'interrupted' ? 'interrupted' : 'quit';
  if (isQuit(said.text)) return 'quit';
  print(answerLines(question, options));
  const at = now();
  const [again, hard, good, easy] = grades.map((grade) => schedule(review, grade, at)) as [
    Review,
    Review,
    Review,
    Review,
  ];
  print(gradeLines({ again, hard, good, easy }, at, options));
  for (;;) {
    const typed = await ask(
      '  How did it go? 1 to 4, q to quit> ',
      (text) => isQuit(text) || gradeOf(text) !== undefined,
    );
    if (typed.kind !== 'line') return typed.kind === 'interrupted' ? 'interrupted' : 'quit';
    if (isQuit(typed.text)) return 'quit';
    const grade = gradeOf(typed.text);
    if (grade) return { grade, review: { again, hard, good, easy }[grade] };
    print(
      wrap(
        "Type 1, 2, 3 or 4 (or the rating's name), or q to quit without rating this question.",
        options.width - 2,
      ).map((line) => `  ${line}`),
    );
  }
}

function isQuit(text: string): boolean {
  return /^\s*q(uit)?\s*$/i.test(text);
}

function gradeOf(text: string): Grade | undefined {
  const word = text.trim().toLowerCase();
  return grades.find((grade, i) => word === grade || word === String(i + 1));
}
