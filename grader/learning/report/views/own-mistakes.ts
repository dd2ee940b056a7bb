import { javaScriptErrorOf } from '../../../explain/recorder/javascript-errors.ts';
import { getOwn } from '../../progress/task-records.ts';
import type { TaskStatus } from '../../progress/task-status.ts';
import { practiceOf } from '../../progress/weak-spots.ts';
import { likelyMistakeId } from '../../../grading/results/likely-mistake.ts';
import type { TaskResult } from '../../../grading/results/model.ts';
import { explainsMistake } from '../../study/explains-mistake.ts';
import { lessonOf } from '../../study/lesson.ts';
import type { Question } from '../../study/questions.ts';
import { hasQuiz } from '../../study/quiz/quiz-topics.ts';
import type { Workbook } from '../../study/workbook.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { currentResult, standingOf } from './standing.ts';

/** The mistakes that the grader has named in a learner's code, the open ones first. */
export interface OwnMistakesView {
  /** Such as `1 open, 3 fixed`. */
  readonly tally: string;
  readonly entries: readonly OwnMistake[];
}

export interface OwnMistake {
  readonly state: MistakeState;
  /** Until then the rule is a hint, which the learner opens. */
  readonly isFixed: boolean;
  readonly mark: string;
  readonly status: string;
  /** The task's short id. */
  readonly task: string;
  readonly title: string;
  readonly rule: string;
  /** The interview question that is about this mistake. Its text is Markdown. */
  readonly card: { readonly anchor: string; readonly question: string } | null;
  /** The command that practises the subject, or empty. */
  readonly command: string;
}

/** A grading names one mistake, so another one may still be in the code until its step passes. */
const STATES = {
  open: { mark: '✗', status: 'open' },
  unconfirmed: { mark: '?', status: 'perhaps fixed' },
  fixed: { mark: '✓', status: 'fixed' },
} as const;

type MistakeState = keyof typeof STATES;

type Sources = Pick<Workbook, 'practice' | 'mistakes' | 'questions'>;

export function ownMistakesView(
  statuses: readonly TaskStatus[],
  results: readonly TaskResult[],
  sources: Sources,
): OwnMistakesView {
  const all = statuses.flatMap((status) => mistakesOfTask(status, currentResult(status, results), sources));
  const byState = Object.entries(STATES).map(([state, { status }]) => ({
    status,
    entries: all.filter((one) => one.state === state),
  }));
  return {
    tally: byState
      .flatMap(({ status, entries }) => (entries.length > 0 ? `${entries.length} ${status}` : []))
      .join(', '),
    entries: byState.flatMap(({ entries }) => entries),
  };
}

export function cardAnchor({ lesson, slug }: Question): string {
  return `card-${lesson.id}-${slug}`;
}

function mistakesOfTask(status: TaskStatus, result: TaskResult | undefined, sources: Sources): readonly OwnMistake[] {
  const { task, isDone } = status;
  const { mistakes, named = {} } = practiceOf(sources.practice, task.id);
  const openId = result && likelyMistakeId(result);
  const { steps } = standingOf(status, result);
  // A trap's planned mistake is not the learner's own.
  const diagnosed = Object.keys(mistakes).filter((id) => !lessonOf(task).plannedMistakes.includes(id));
  return [...new Set([...(openId ? [openId] : []), ...Object.keys(named), ...diagnosed])].flatMap((id) => {
    const { title, rule } = textsOf(id, sources) ?? {};
    if (title === undefined || rule === undefined) return [];
    const isStepPassed = steps[(getOwn(named, id)?.step ?? 0) - 1]?.state === 'passed';
    const state = id === openId ? 'open' : isDone || isStepPassed ? 'fixed' : 'unconfirmed';
    return {
      state,
      isFixed: state === 'fixed',
      ...STATES[state],
      task: shortId(task.id),
      title: escapeText(title),
      rule: escapeText(rule),
      ...practiceFor(id, task.id, sources.questions),
    };
  });
}

/** Returns undefined for a mistake that an update has removed. */
function textsOf(id: string, { mistakes }: Sources): Pick<OwnMistake, 'title' | 'rule'> | undefined {
  const mistake = mistakes.find((one) => one.id === id);
  if (mistake) return { title: mistake.title, rule: mistake.hints?.[1] ?? mistake.fix ?? '' };
  return javaScriptErrorOf(id);
}

function practiceFor(id: string, task: string, questions: readonly Question[]): Pick<OwnMistake, 'card' | 'command'> {
  const cards = questions.filter((question) => explainsMistake(question, id, task));
  const card = cards.find(({ lesson }) => lesson.id === task) ?? cards[0];
  const drill = (lesson: string): string => `npx grade interview ${shortId(lesson)}`;
  if (card) return { card: { anchor: cardAnchor(card), question: card.question }, command: drill(card.lesson.id) };
  // Quizzes and cards are about protocols, and don't practise a slip of JavaScript.
  if (javaScriptErrorOf(id)) return { card: null, command: '' };
  if (hasQuiz(task)) return { card: null, command: `npx grade quiz ${shortId(task)}` };
  return { card: null, command: questions.some(({ lesson }) => lesson.id === task) ? drill(task) : '' };
}
