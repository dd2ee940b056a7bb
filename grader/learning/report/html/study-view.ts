import type { LoadedMistake } from '../../../grading/diagnosis/load-mistakes.ts';
import type { Comparison } from '../../study/comparison.ts';
import { listLessons } from '../../study/lesson.ts';
import type { Workbook } from '../../study/workbook.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { cardAnchor } from '../views/own-mistakes.ts';
import type { Prose } from './prose-html.ts';

/** The mistakes that matter most in a real implementation. They lead the report's list. */
export const TOP_MISTAKES: readonly string[] = [
  'L4-UNCOMMITTED',
  'L1-WRONG-PREV',
  'L9-NEVER',
  'L6-LOCK-RPC',
  'L6-SEQ-AWAIT',
];

/** The part of the HTML report that is the same for every learner. */
export interface StudyView {
  readonly questions: Chapter<QuestionView>;
  readonly mistakes: Chapter<MistakeView & { readonly note: string }>;
  readonly comparisons: readonly ComparisonView[];
  readonly concepts: readonly ConceptView[];
}

interface QuestionView {
  readonly anchor: string;
  readonly question: string;
  readonly answer: Prose;
  readonly isCore: boolean;
}

/** Entries grouped by lesson. `count` is the number of different entries. */
export interface Chapter<Entry> {
  readonly count: number;
  readonly groups: readonly {
    /** The task's short id; empty if there is no task. */
    readonly id: string;
    readonly title: string;
    readonly entries: readonly Entry[];
  }[];
}

/** A mistake's texts. `question`, `rule` and `fix` are revealed in that order. */
export interface MistakeView {
  readonly title: string;
  readonly symptom: string;
  readonly question: string;
  readonly rule: string;
  readonly why: string;
  readonly fix: string;
  readonly source: string;
}

/** A table that compares easily confused concepts, with the text before and after it. */
export interface ComparisonView {
  readonly title: string;
  readonly columns: readonly string[];
  readonly rows: readonly {
    readonly aspect: Prose;
    readonly cells: readonly { readonly column: string; readonly text: Prose }[];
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
  readonly tasks: readonly { readonly id: string; readonly title: string }[];
}

export function studyView(workbook: Workbook): StudyView {
  const { tasks, mistakes, comparisons, glossary } = workbook;
  const titles = new Map(tasks.map(({ id, manifest }) => [id, escapeText(manifest.title)]));
  return {
    questions: questionsChapter(workbook),
    // The study guide has only the mistakes with three hints. The whole catalogue is too long to study.
    mistakes: mistakesChapter(
      mistakes.filter(({ hints }) => hints),
      titles,
    ),
    comparisons: comparisons.map(comparisonView),
    concepts: glossary.map(({ term, also, text, source, tasks: ids }) => ({
      term,
      also: also.join(', '),
      text: { markdown: text, file: 'tasks/glossary.md' },
      source,
      tasks: [...titles].flatMap(([id, title]) => (ids.includes(id) ? { id: shortId(id), title } : [])),
    })),
  };
}

function questionsChapter({ questions }: Workbook): StudyView['questions'] {
  const groups = listLessons(questions).map((lesson) => {
    const entries = questions
      .filter((one) => one.lesson.id === lesson.id)
      .map((one) => ({
        anchor: cardAnchor(one),
        question: one.question,
        isCore: one.isCore,
        answer: { markdown: one.answer, file: `${lesson.folder}/interview.md` },
      }));
    return {
      id: lesson.taskLabel === null ? '' : shortId(lesson.id),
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
): StudyView['mistakes'] {
  const top = TOP_MISTAKES.flatMap((id) => mistakes.filter((one) => one.id === id && titles.has(one.task ?? '')));
  const topEntries = top.map((one) => ({ note: shortId(one.task ?? ''), ...mistakeView(one) }));
  const entriesOf = (task: string | null): typeof topEntries =>
    mistakes
      .filter((one) => one.task === task)
      .map((one) => ({ note: top.includes(one) ? 'important' : '', ...mistakeView(one) }));
  const groups = [
    { id: '', title: 'The most important', entries: topEntries },
    ...[...titles].map(([task, title]) => ({
      id: shortId(task),
      title,
      entries: entriesOf(task),
    })),
    { id: '', title: 'In any task', entries: entriesOf(null) },
  ];
  return { count: mistakes.length, groups: groups.filter(({ entries }) => entries.length > 0) };
}

function mistakeView({ title, symptom = '', hints, why = '', source = '' }: LoadedMistake): MistakeView {
  const [question = '', rule = '', fix = ''] = hints ?? [];
  const texts = { title, symptom, question, rule, why, fix, source };
  return Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, escapeText(text)])) as typeof texts;
}

function comparisonView({ name, title, columns, rows, before, after }: Comparison): ComparisonView {
  const prose = (markdown: string): Prose => ({ markdown, file: `tasks/comparisons/${name}.md` });
  return {
    title,
    columns,
    rows: rows.map(({ aspect, cells }) => ({
      aspect: prose(aspect),
      cells: cells.map((text, i) => ({ column: columns[i] ?? '', text: prose(text) })),
    })),
    before: prose(before),
    after: prose(after),
  };
}
