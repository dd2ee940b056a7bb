import * as v from 'valibot';
import type { TaskResult } from '../../grading/results/model.ts';
import { getOwn, type ByTask } from './task-records.ts';
import { isSolved } from '../../grading/results/verdicts.ts';
import { firstOpenStep } from '../../grading/results/lesson-steps.ts';
import { likelyMistakeId } from '../../grading/results/likely-mistake.ts';
import { hasPlannedMistake } from '../../grading/results/planned-failure.ts';
import { recordOf, typeGuard } from '../../base/schema.ts';

/** For each lesson. It keeps `practice.json` within the size that an import accepts. */
export const ANSWERS_KEPT = 300;

/** Only this many right and this many wrong answers on a card count towards a weak spot. */
const RECENT_ANSWERS = 3;

export interface QuizOutcome {
  /** A task's full id, or `production`. */
  readonly lesson: string;
  /** The id of one of that lesson's interview questions. */
  readonly card: string;
  /** The name of a puzzle on the same subject, which may belong to another task. */
  readonly puzzle?: string;
  /** The name of the code change, if the question was about one. */
  readonly change?: string;
  readonly isCorrect: boolean;
}

export interface QuizAnswer extends Omit<QuizOutcome, 'lesson'> {
  readonly at: string;
}

/** A lesson's entry in `.grade/practice.json`. Times are ISO 8601 in UTC. */
export interface LessonPractice {
  /** The latest quiz answers, oldest first. */
  readonly answers: readonly QuizAnswer[];
  /** When each mistake was first diagnosed in the learner's code, by its id. Solving the task clears them. */
  readonly mistakes: Times;
  /** Every mistake and slip that a report has called most likely. Unlike `mistakes`, these are kept. */
  readonly named?: Readonly<Record<string, NamedRecord>>;
  /** When each card was last rated "again", from before a review stored its ratings. */
  readonly forgotten: Times;
}

interface NamedRecord {
  /** The last step in which it was named, if that is known. */
  readonly step?: number;
}

export type PracticeRecords = ByTask<LessonPractice>;

type Times = Readonly<Record<string, string>>;

const NO_PRACTICE: LessonPractice = { answers: [], mistakes: {}, forgotten: {} };

export function practiceOf(records: PracticeRecords, lesson: string): LessonPractice {
  return getOwn(records, lesson) ?? NO_PRACTICE;
}

export function withQuizOutcome(records: PracticeRecords, outcome: QuizOutcome, now: Date): PracticeRecords {
  const { lesson, card, puzzle, change, isCorrect } = outcome;
  const answer = {
    card,
    isCorrect,
    at: now.toISOString(),
    ...(puzzle !== undefined && { puzzle }),
    ...(change !== undefined && { change }),
  };
  return mergePractice(records, { [lesson]: { ...NO_PRACTICE, answers: [answer] } });
}

/**
 * Adds each result's most likely mistake, and clears a solved task's weak spots. A mistake that the lesson planned is no
 * weak spot. Returns `records` itself if nothing changes, as when a bug is graded again.
 */
export function withDiagnosedMistakes(
  records: PracticeRecords,
  results: readonly TaskResult[],
  now: Date,
): PracticeRecords {
  let merged = records;
  for (const result of results) {
    const practice = practiceOf(merged, result.task);
    const changed = isSolved(result)
      ? withoutWeakSpots(practice, result)
      : withWeakSpot(withNamedMistake(practice, result), result, now);
    if (changed !== practice) merged = { ...merged, [result.task]: changed };
  }
  return merged;
}

function withNamedMistake(practice: LessonPractice, result: TaskResult): LessonPractice {
  const [id, step] = [likelyMistakeId(result), firstOpenStep(result)];
  const known = id === undefined ? undefined : getOwn(practice.named, id);
  if (id === undefined || (known && known.step === step)) return practice;
  return { ...practice, named: { ...practice.named, [id]: step === undefined ? {} : { step } } };
}

function withWeakSpot(practice: LessonPractice, result: TaskResult, now: Date): LessonPractice {
  const id = result.diagnoses?.[0]?.mistake;
  if (
    id === undefined ||
    id !== likelyMistakeId(result) ||
    hasPlannedMistake(result) ||
    Object.hasOwn(practice.mistakes, id)
  )
    return practice;
  return { ...practice, mistakes: { ...practice.mistakes, [id]: now.toISOString() } };
}

function withoutWeakSpots(practice: LessonPractice, { steps = [] }: TaskResult): LessonPractice {
  const ids = Object.keys(practice.mistakes);
  if (ids.length === 0) return practice;
  // `named` may lack some of `mistakes`. A trap's planned mistakes are not the learner's own.
  const unplanned = ids.filter((id) => !steps.some(({ plannedMistakes }) => plannedMistakes?.includes(id)));
  return {
    ...practice,
    mistakes: {},
    named: { ...Object.fromEntries(unplanned.map((id) => [id, {}])), ...practice.named },
  };
}

/** Merging the same records again changes nothing. */
export function mergePractice(own: PracticeRecords, added: PracticeRecords): PracticeRecords {
  const merged = Object.entries(added).map(
    ([lesson, { answers, mistakes, named, forgotten }]): [string, LessonPractice] => {
      const known = practiceOf(own, lesson);
      return [
        lesson,
        {
          answers: latestAnswers([...known.answers, ...answers]),
          mistakes: mergeTimes(known.mistakes, mistakes, (time, knownTime) => time < knownTime),
          ...((named ?? known.named) && { named: { ...named, ...known.named } }),
          forgotten: mergeTimes(known.forgotten, forgotten, (time, knownTime) => time > knownTime),
        },
      ];
    },
  );
  return { ...own, ...Object.fromEntries(merged) };
}

function latestAnswers(answers: readonly QuizAnswer[]): readonly QuizAnswer[] {
  const unique = new Map(answers.map((one) => [answerKey(one), one]));
  return [...unique.values()].sort((a, b) => Date.parse(a.at) - Date.parse(b.at)).slice(-ANSWERS_KEPT);
}

/** Identifies an answer within its lesson. */
export function answerKey({ at, card, isCorrect }: QuizAnswer): string {
  return `${at} ${card} ${isCorrect}`;
}

function recentAnswers(answers: readonly QuizAnswer[]): readonly QuizAnswer[] {
  const alike = Map.groupBy(answers, ({ card, isCorrect }) => `${card} ${isCorrect}`);
  const recent = new Set([...alike.values()].flatMap((group) => group.slice(-RECENT_ANSWERS)));
  return answers.filter((answer) => recent.has(answer));
}

function mergeTimes(known: Times, added: Times, replaces: (time: string, knownTime: string) => boolean): Times {
  const changes = Object.entries(added).filter(([key, time]) => {
    const knownTime = getOwn(known, key);
    return knownTime === undefined || replaces(time, knownTime);
  });
  return { ...known, ...Object.fromEntries(changes) };
}

/** Returns the recent wrong answers that remain when each right answer cancels the oldest earlier one on its card. */
export function openWrongAnswers({ answers }: LessonPractice): readonly QuizAnswer[] {
  const open: QuizAnswer[] = [];
  for (const answer of recentAnswers(answers)) {
    const oldest = open.findIndex(({ card }) => card === answer.card);
    if (!answer.isCorrect) open.push(answer);
    else if (oldest >= 0) open.splice(oldest, 1);
  }
  return open;
}

/**
 * Whether the puzzle's mistake was diagnosed in the learner's code, or an open wrong quiz answer names the puzzle. The
 * caller checks whether it is already solved.
 */
export function isPuzzleSuggested(
  records: PracticeRecords,
  { name, mistake }: { readonly name: string; readonly mistake?: string | undefined },
): boolean {
  return Object.values(records).some(
    (practice) =>
      (mistake !== undefined && Object.hasOwn(practice.mistakes, mistake)) ||
      openWrongAnswers(practice).some(({ puzzle }) => puzzle === name),
  );
}

/** Accepts only the form of `toISOString`, so that times can be compared as text. */
const isoTime = v.pipe(
  v.string(),
  v.check((text) => new Date(text).toJSON() === text),
);

const quizAnswer = v.object({
  card: v.string(),
  puzzle: v.exactOptional(v.string()),
  change: v.exactOptional(v.string()),
  isCorrect: v.boolean(),
  at: isoTime,
});

export const isLessonPractice = typeGuard<LessonPractice>(
  v.object({
    answers: v.array(quizAnswer),
    mistakes: recordOf(isoTime),
    named: v.exactOptional(recordOf(v.object({ step: v.exactOptional(v.number()) }))),
    forgotten: recordOf(isoTime),
  }),
);
