import type { Task } from '../../../../grading/results/model.ts';
import { lessonTitle, listLessons } from '../../../../learning/study/lesson.ts';
import type { DrillOptions } from '../../../../learning/study/drill-queue.ts';
import type { CardSelection } from '../../../../learning/study/search/card-search.ts';
import type { GlossaryNames } from '../../../../learning/study/search/search-entry.ts';
import { searchQuestions } from '../../../../learning/study/search-questions.ts';
import { shortId } from '../../../../grading/workbook/task-names.ts';
import { TEXT } from '../../../../learning/report/views/shared-texts.ts';
import { html } from '../../viewer/elements.ts';
import { keepInUrl, labelledSelect } from './app-page.ts';
import type { SiteQuestion } from './load-questions.ts';

/** The controls that choose the questions. They keep their values in the URL. */
export class QuestionFilter {
  readonly element: HTMLElement;
  readonly #tasks: readonly Task[];
  readonly #questions: readonly SiteQuestion[];
  readonly #glossary: GlossaryNames;
  readonly #search = html('input', { type: 'search', id: 'search', placeholder: 'core, 1-5, raft' });
  readonly #shuffle = html('input', { type: 'checkbox', id: 'shuffle' });
  readonly #all = html('input', { type: 'checkbox', id: 'all' });
  /** Empty for all lessons. */
  #lessonId: string;

  constructor(
    tasks: readonly Task[],
    questions: readonly SiteQuestion[],
    glossary: GlossaryNames,
    query: URLSearchParams,
    onChange: () => void,
  ) {
    this.#tasks = tasks;
    this.#questions = questions;
    this.#glossary = glossary;
    const lessons = listLessons(questions, tasks);
    const name = query.get('task');
    this.#lessonId = lessons.find(({ id }) => id === name || shortId(id) === name)?.id ?? '';
    this.#search.value = query.get('search') ?? '';
    const change = (name: string, value: string): void => {
      keepInUrl(name, value);
      onChange();
    };
    this.#search.addEventListener('input', () => change('search', this.topic));
    for (const box of [this.#shuffle, this.#all]) {
      box.checked = query.has(box.id);
      box.addEventListener('change', () => change(box.id, box.checked ? 'yes' : ''));
    }
    const options = lessons.map((lesson) => [lesson.id, lessonTitle(lesson)] as const);
    this.element = html('div', { class: 'question-filter' }, [
      labelledSelect('Task', [['', 'All tasks'], ...options], this.#lessonId, (id) => {
        this.#lessonId = id;
        change('task', id);
      }),
      html('div', { class: 'field' }, [html('label', { for: 'search' }, 'Search'), this.#search]),
      html('div', { class: 'field' }, [this.#shuffle, html('label', { for: 'shuffle' }, 'Random order')]),
      html('div', { class: 'field' }, [this.#all, html('label', { for: 'all' }, TEXT.askAll)]),
    ]);
  }

  get topic(): string {
    return this.#search.value.trim();
  }

  get hasLesson(): boolean {
    return this.#lessonId !== '';
  }

  /** Returns the chosen questions, or a message if there are none. */
  select(): CardSelection<SiteQuestion> | string {
    const { topic } = this;
    const candidates = this.#questions.filter(({ lesson }) => !this.hasLesson || lesson.id === this.#lessonId);
    if (candidates.length === 0) return 'This task has no interview questions. Choose another.';
    const advice = 'The search at the top of the page covers the lessons too.';
    const found = searchQuestions(topic, this.#tasks, candidates, advice, this.#glossary);
    if (typeof found !== 'string') return found;
    return this.hasLesson
      ? `There are no questions about “${topic}” in this task. Try all tasks.`
      : found.replaceAll(/`([^`]*)`/g, '“$1”');
  }

  drillOptions(): DrillOptions {
    return { asksAll: this.#all.checked, shuffleSeed: this.#shuffle.checked ? Date.now() : undefined };
  }
}
