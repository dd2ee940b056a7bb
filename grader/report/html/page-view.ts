import type { LoadedMistake } from '../../diagnosis/load-mistakes.ts';
import { namedMistakes } from '../views/slip-hints.ts';
import { isConclusive, isSolved } from '../../results/is-conclusive.ts';
import type { Results, TaskResult } from '../../results/model.ts';
import { withGraded } from '../../progress/scores.ts';
import type { Comparison } from '../../study/comparison.ts';
import { listLessons } from '../../study/lesson.ts';
import type { Workbook } from '../../study/workbook.ts';
import { shortId } from '../../workbook/task-id.ts';
import { taskStatuses } from '../../progress/task-status.ts';
import { escapeText } from '../../support/escape.ts';
import { mapView, type MapView } from '../views/map-view.ts';
import { drawnCounterexample, type DrawnCounterexample } from './picture-view.ts';
import type { Prose } from './prose-html.ts';
import { solvedNextView, solvedView } from '../views/solved-view.ts';
import {
  failuresFirst,
  runView,
  type DiagnosisView,
  type RunView,
  type TaskView,
  type TestView,
} from '../views/view.ts';
import { taskSubpath } from '../../workbook/task-folders.ts';

/** The mistakes that matter most in a real implementation. They lead the report's list. */
export const TOP_MISTAKES: readonly string[] = [
  'L4-UNCOMMITTED',
  'L1-WRONG-PREV',
  'L9-NEVER',
  'L6-LOCK-RPC',
  'L6-SEQ-AWAIT',
];

/** The view model of the HTML report: results, progress and study material. */
export interface PageView {
  readonly run: RunView;
  /** The graded task if there is exactly one, otherwise null. */
  readonly only: OutcomeView | null;
  readonly outcomes: readonly OutcomeView[];
  /** The overview of all tasks and their prerequisites; null if the page shows only results. */
  readonly map: MapView | null;
  /** The opening paragraph of the next task's statement. */
  readonly goal: Prose;
  /** Error messages for workbook files that failed to load. */
  readonly broken: readonly string[];
  /** Relative link to the workbook's `tasks` folder. */
  readonly tasks: string;
  readonly weakestTopics: string | null;
  readonly questions: Chapter<{ readonly question: string; readonly answer: Prose; readonly isCore: boolean }>;
  readonly mistakes: Chapter<MistakeView & { readonly note: string }>;
  readonly comparisons: readonly ComparisonView[];
  readonly concepts: readonly ConceptView[];
}

/** Entries grouped by lesson. `count` is the number of different entries. */
export interface Chapter<Entry> {
  readonly count: number;
  readonly groups: readonly {
    /** The task's short id; empty if there is no task. */
    readonly id: string;
    /** The lesson's folder below `tasks`; empty for general entries. */
    readonly folder: string;
    readonly title: string;
    readonly entries: readonly Entry[];
  }[];
}

/** A task's results, with hints for each diagnosed mistake. */
export interface OutcomeView extends Omit<TaskView, 'diagnoses' | 'results'> {
  readonly folder: string;
  readonly counterexample: DrawnCounterexample | null;
  /**
   * Failures come first. On a single-task page, `isOpen` expands the failure that the terminal shows and the run to
   * draw. `player` links to the run's interactive page, or is empty.
   */
  readonly results: readonly (TestView & { readonly isOpen: boolean; readonly player: string })[];
  readonly diagnoses: readonly (DiagnosisView & { readonly mistake: MistakeView | null })[];
}

/** A mistake's texts. `question`, `rule` and `hint` are revealed in that order. */
export interface MistakeView {
  readonly title: string;
  readonly symptom: string;
  readonly question: string;
  readonly rule: string;
  readonly hint: string;
  readonly why: string;
  readonly fix: string;
  readonly source: string;
}

/** A table that compares easily confused concepts, with the text before and after it. */
export interface ComparisonView {
  readonly name: string;
  readonly title: string;
  readonly columns: readonly string[];
  readonly rows: readonly {
    readonly aspect: string;
    readonly cells: readonly { readonly column: string; readonly text: string }[];
  }[];
  readonly before: Prose;
  readonly after: Prose;
}

/** A glossary entry. `also` lists its synonyms. */
export interface ConceptView {
  readonly term: string;
  readonly also: string;
  readonly text: Prose;
  readonly source: string;
  readonly tasks: readonly { readonly folder: string; readonly title: string }[];
}

/** Link targets, relative to the page. */
export interface PageLinks {
  /** The workbook's `tasks` folder. */
  readonly tasks: string;
  /** Interactive pages for failing runs, keyed by test anchor. */
  readonly playPages: ReadonlyMap<string, string>;
}

export function pageView(result: Results, workbook: Workbook, root: string, { tasks, playPages }: PageLinks): PageView {
  const { broken, goal, weakestTopics, mistakes, comparisons, glossary } = workbook;
  const run = runView(result, root);
  const isOnly = run.tasks.length === 1;
  const outcomes = run.tasks.map((view, i) =>
    outcomeView(withNextSteps(view, result.tasks[i], workbook, root), result.tasks[i], { mistakes, playPages, isOnly }),
  );
  const progress = withGraded(workbook.progress, result.tasks.filter(isConclusive));
  const map = mapView(taskStatuses(workbook.tasks, progress, workbook.changed));
  const titles = new Map(workbook.tasks.map(({ id, manifest }) => [id, escapeText(manifest.title)]));
  return {
    run,
    only: isOnly ? (outcomes[0] ?? null) : null,
    outcomes,
    map: workbook.tasks.length > 0 ? map : null,
    goal: { markdown: goal, folder: `${tasks}/${map.next?.folder ?? ''}` },
    broken: broken.map(({ message }) => escapeText(message)),
    tasks,
    weakestTopics,
    questions: questionsChapter(workbook, tasks),
    mistakes: mistakesChapter(mistakes, titles),
    comparisons: comparisons.map((one) => comparisonView(one, `${tasks}/comparisons`)),
    concepts: glossary.map(({ term, also, text, source, tasks: ids }) => ({
      term,
      also: also.join(', '),
      text: { markdown: text, folder: tasks },
      source,
      tasks: ids.map((id) => ({ folder: taskSubpath(id), title: titles.get(id) ?? shortId(id) })),
    })),
  };
}

function questionsChapter({ questions }: Workbook, tasksLink: string): PageView['questions'] {
  const groups = listLessons(questions).map((lesson) => {
    const folder = lesson.folder.slice('tasks/'.length);
    const entries = questions
      .filter((one) => one.lesson.id === lesson.id)
      .map(({ question, answer, isCore }) => ({
        question,
        isCore,
        answer: { markdown: answer, folder: `${tasksLink}/${folder}` },
      }));
    return {
      id: lesson.taskLabel === null ? '' : shortId(lesson.id),
      folder,
      title: escapeText(lesson.title),
      entries,
    };
  });
  return { count: questions.length, groups };
}

/** `titles` has the title of each task, by id. */
function mistakesChapter(
  mistakes: readonly LoadedMistake[],
  titles: ReadonlyMap<string, string>,
): PageView['mistakes'] {
  const top = TOP_MISTAKES.flatMap((id) => mistakes.filter((one) => one.id === id && titles.has(one.task ?? '')));
  const topEntries = top.map((one) => ({ note: shortId(one.task ?? ''), ...mistakeView(one) }));
  const entriesOf = (task: string | null): typeof topEntries =>
    mistakes
      .filter((one) => one.task === task)
      .map((one) => ({ note: top.includes(one) ? 'important' : '', ...mistakeView(one) }));
  const groups = [
    { id: '', folder: '', title: 'The most important', entries: topEntries },
    ...[...titles].map(([task, title]) => ({
      id: shortId(task),
      folder: taskSubpath(task),
      title,
      entries: entriesOf(task),
    })),
    { id: '', folder: '', title: 'In any task', entries: entriesOf(null) },
  ];
  return { count: mistakes.length, groups: groups.filter(({ entries }) => entries.length > 0) };
}

/** Adds follow-up commands to a solved task that belongs to the workbook. */
function withNextSteps(
  view: TaskView,
  result: TaskResult | undefined,
  { tasks, questions }: Workbook,
  root: string,
): TaskView {
  if (!result || !isSolved(result) || !tasks.some(({ id }) => id === result.task)) return view;
  const next = solvedNextView(solvedView(root, result, questions, tasks));
  return next.commands.length > 0 ? { ...view, next } : view;
}

interface OutcomeContext extends Pick<PageLinks, 'playPages'> {
  readonly mistakes: readonly LoadedMistake[];
  readonly isOnly: boolean;
}

function outcomeView(
  view: TaskView,
  result: TaskResult | undefined,
  { mistakes, playPages, isOnly }: OutcomeContext,
): OutcomeView {
  const named = result ? namedMistakes(result) : [];
  const diagnoses = view.diagnoses.map((diagnosis, i) => {
    const mistake = mistakes.find(({ id }) => id === named[i]?.mistake);
    return { ...diagnosis, mistake: mistake ? mistakeView(mistake) : null };
  });
  const featured = [view.counterexample, view.featuredRun].map((one) => one && view.results[one.testIndex]);
  return {
    ...view,
    folder: result ? taskSubpath(result.task) : '',
    counterexample: drawnCounterexample(view.counterexample),
    diagnoses,
    results: failuresFirst(view.results).map((test) => ({
      ...test,
      isOpen: isOnly && featured.includes(test),
      player: playPages.get(test.anchor) ?? '',
    })),
  };
}

function mistakeView({ title, symptom, hints, why, fix, source }: LoadedMistake): MistakeView {
  const [question, rule, hint] = hints;
  const texts = { title, symptom, question, rule, hint, why, fix, source };
  return Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, escapeText(text)])) as typeof texts;
}

function comparisonView({ name, title, columns, rows, before, after }: Comparison, folder: string): ComparisonView {
  return {
    name,
    title,
    columns,
    rows: rows.map(({ aspect, cells }) => ({
      aspect,
      cells: cells.map((text, i) => ({ column: columns[i] ?? '', text })),
    })),
    before: { markdown: before, folder },
    after: { markdown: after, folder },
  };
}
