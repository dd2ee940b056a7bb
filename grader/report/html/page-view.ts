import type { FiledMistake } from '../../diagnosis/load-mistakes.ts';
import { isJudged, isSolved } from '../../results/is-judged.ts';
import type { Results, TaskResult } from '../../results/model.ts';
import { withGraded } from '../../progress/progress.ts';
import type { Comparison } from '../../study/comparison.ts';
import type { Workbook } from '../../study/workbook.ts';
import { shortId } from '../../workbook/task-id.ts';
import { standingsOf } from '../../progress/task-standing.ts';
import { escapeText } from '../../support/escape.ts';
import { mapView, type MapView } from '../views/map-view.ts';
import type { Prose } from './prose-html.ts';
import { toldAmong } from '../terminal/screen-lines.ts';
import { solvedOnPage, solvedView } from '../views/solved-view.ts';
import { runView, type DiagnosisView, type RunView, type TaskView, type TestView } from '../views/view.ts';

/** The workbook at a glance: a run, how far the learner is, and all that there is to read. */
export interface PageView {
  readonly run: RunView;
  /** The one task that the page is about first; null when it is about none or several. */
  readonly only: OutcomeView | null;
  readonly outcomes: readonly OutcomeView[];
  /** Null where the results stand alone. */
  readonly map: MapView | null;
  readonly goal: Prose;
  /** What can't be used of the workbook itself, as sentences. */
  readonly broken: readonly string[];
  /** The link to the workbook's folder `tasks`. */
  readonly tasks: string;
  readonly questions: Chapter<{ readonly question: string; readonly answer: Prose }>;
  readonly mistakes: Chapter<MistakeView>;
  readonly comparisons: readonly ComparisonView[];
  readonly concepts: readonly ConceptView[];
}

/** Entries by task; `count` is how many there are in all. */
export interface Chapter<Entry> {
  readonly count: number;
  readonly groups: readonly {
    readonly id: string;
    /** The task's folder; empty for what belongs to no single task. */
    readonly folder: string;
    readonly title: string;
    readonly entries: readonly Entry[];
  }[];
}

/** What became of a task, with the way to each fix. */
export interface OutcomeView extends Omit<TaskView, 'diagnoses' | 'results'> {
  readonly folder: string;
  /** The failures first. Where there is only this task, the one that the terminal tells is open from the start; `player` is the link to where its run can be played, or empty. */
  readonly results: readonly (TestView & { readonly isOpen: boolean; readonly player: string })[];
  readonly diagnoses: readonly (DiagnosisView & { readonly mistake: MistakeView | null })[];
}

/** The words of a mistake; its three hints are shown one after the other. */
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

export interface ConceptView {
  readonly term: string;
  readonly also: string;
  readonly text: Prose;
  readonly source: string;
  readonly tasks: readonly { readonly folder: string; readonly title: string }[];
}

/** Where the page's links lead. */
export interface PageLinks {
  /** The workbook's folder of that name. */
  readonly tasks: string;
  /** Where failing runs can be played by hand, by their places in the page. */
  readonly players: ReadonlyMap<string, string>;
}

export function pageView(result: Results, workbook: Workbook, root: string, { tasks, players }: PageLinks): PageView {
  const { broken, goal, questions, mistakes, comparisons, glossary } = workbook;
  const run = runView(result, root);
  const isOnly = run.tasks.length === 1;
  const outcomes = run.tasks.map((view, i) =>
    outcomeView(withWaysOn(view, result.tasks[i], workbook, root), result.tasks[i], { mistakes, players, isOnly }),
  );
  const map = mapView(standingsOf(workbook.tasks, withGraded(workbook.progress, result.tasks.filter(isJudged))));
  const titles = new Map(workbook.tasks.map(({ id, manifest }) => [id, escapeText(manifest.title)]));
  const chapterOf = <Entry>(
    entries: readonly { readonly task: string | null; readonly entry: Entry }[],
  ): Chapter<Entry> => ({
    count: entries.length,
    groups: [...titles, [null, 'In any task'] as const].flatMap(([task, title]) => {
      const own = entries.filter((one) => one.task === task).map(({ entry }) => entry);
      return own.length === 0
        ? []
        : [{ id: task === null ? '' : shortId(task), folder: task ?? '', title, entries: own }];
    }),
  });
  return {
    run,
    only: isOnly ? (outcomes[0] ?? null) : null,
    outcomes,
    map: workbook.tasks.length > 0 ? map : null,
    goal: { markdown: goal, folder: `${tasks}/${map.next?.folder ?? ''}` },
    broken: broken.map(({ message }) => escapeText(message)),
    tasks,
    questions: chapterOf(
      questions.map(({ task, question, answer }) => ({
        task: task.id,
        entry: { question, answer: { markdown: answer, folder: `${tasks}/${task.id}` } },
      })),
    ),
    mistakes: chapterOf(mistakes.map((mistake) => ({ task: mistake.task, entry: mistakeView(mistake) }))),
    comparisons: comparisons.map((one) => comparisonView(one, `${tasks}/comparisons`)),
    concepts: glossary.map(({ term, also, text, source, tasks: users }) => ({
      term,
      also: also.join(', '),
      text: { markdown: text, folder: tasks },
      source,
      tasks: users.map((folder) => ({ folder, title: titles.get(folder) ?? shortId(folder) })),
    })),
  };
}

/** Where there is a workbook to go on in, a solved task says what else there is to it. */
function withWaysOn(
  view: TaskView,
  result: TaskResult | undefined,
  { tasks, questions }: Workbook,
  root: string,
): TaskView {
  if (!result || !isSolved(result) || !tasks.some(({ id }) => id === result.task)) return view;
  const next = solvedOnPage(solvedView(root, result.task, questions));
  return next.commands.length > 0 ? { ...view, next } : view;
}

interface Around extends Pick<PageLinks, 'players'> {
  readonly mistakes: readonly FiledMistake[];
  readonly isOnly: boolean;
}

function outcomeView(
  view: TaskView,
  result: TaskResult | undefined,
  { mistakes, players, isOnly }: Around,
): OutcomeView {
  const diagnoses = view.diagnoses.map((diagnosis, i) => {
    const mistake = mistakes.find(({ id }) => id === result?.diagnoses?.[i]?.mistake);
    return { ...diagnosis, mistake: mistake ? mistakeView(mistake) : null };
  });
  const results = [true, false].flatMap((isFailure) =>
    view.results.filter(({ tone }) => (tone === 'bad') === isFailure),
  );
  const told = toldAmong(results.filter(({ tone }) => tone === 'bad'))?.test;
  return {
    ...view,
    folder: result?.task ?? '',
    diagnoses,
    results: results.map((test) => ({
      ...test,
      isOpen: isOnly && test === told,
      player: players.get(test.anchor) ?? '',
    })),
  };
}

function mistakeView({ title, symptom, hints, why, fix, source }: FiledMistake): MistakeView {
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
