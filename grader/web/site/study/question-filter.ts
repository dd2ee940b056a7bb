import type { Task } from '../../../results/model.ts';
import { lessonTitle, listLessons } from '../../../study/lesson.ts';
import { coreFirst, shuffleQuestions } from '../../../study/next-question.ts';
import { searchQuestions } from '../../../study/search-questions.ts';
import { shortId } from '../../../workbook/task-id.ts';
import { html } from '../../viewer/elements.ts';
import { keepInUrl, labelledSelect } from './app-page.ts';
import type { SiteQuestion } from './load-questions.ts';

/** The controls that choose the questions. They keep their values in the URL. */
export class QuestionFilter {
  readonly element: HTMLElement;
  readonly #tasks: readonly Task[];
  readonly #questions: readonly SiteQuestion[];
  readonly #search = html('input', { type: 'search', id: 'search', placeholder: 'core, 1-5, raft' });
  readonly #shuffle = html('input', { type: 'checkbox', id: 'shuffle' });
  /** Empty for all lessons. */
  #lessonId: string;

  constructor(
    tasks: readonly Task[],
    questions: readonly SiteQuestion[],
    query: URLSearchParams,
    onChange: () => void,
  ) {
    this.#tasks = tasks;
    this.#questions = questions;
    const lessons = listLessons(questions, tasks);
    const name = query.get('task');
    this.#lessonId = lessons.find(({ id }) => id === name || shortId(id) === name)?.id ?? '';
    this.#search.value = query.get('search') ?? '';
    this.#shuffle.checked = query.has('shuffle');
    const change = (name: string, value: string): void => {
      keepInUrl(name, value);
      onChange();
    };
    this.#search.addEventListener('input', () => change('search', this.topic));
    this.#shuffle.addEventListener('change', () => change('shuffle', this.#shuffle.checked ? 'yes' : ''));
    const options = lessons.map((lesson) => [lesson.id, lessonTitle(lesson)] as const);
    this.element = html('div', { class: 'question-filter' }, [
      labelledSelect('Task', [['', 'All tasks'], ...options], this.#lessonId, (id) => {
        this.#lessonId = id;
        change('task', id);
      }),
      html('div', { class: 'field' }, [html('label', { for: 'search' }, 'Search'), this.#search]),
      html('div', { class: 'field' }, [this.#shuffle, html('label', { for: 'shuffle' }, 'Random order')]),
    ]);
  }

  get topic(): string {
    return this.#search.value.trim();
  }

  get hasLesson(): boolean {
    return this.#lessonId !== '';
  }

  /** Returns the chosen questions, or a message if there are none. */
  select(): readonly SiteQuestion[] | string {
    const { topic } = this;
    const found = searchQuestions(topic, this.#tasks, this.#questions, 'Try another search.');
    if (typeof found === 'string') return found.replaceAll(/`([^`]*)`/g, '“$1”');
    const chosen = found.filter(({ lesson }) => !this.hasLesson || lesson.id === this.#lessonId);
    if (chosen.length > 0) return chosen;
    return topic === ''
      ? 'This task has no interview questions. Choose another.'
      : `There are no questions about “${topic}” in this task. Try all tasks.`;
  }

  order(questions: readonly SiteQuestion[]): readonly SiteQuestion[] {
    return this.#shuffle.checked ? shuffleQuestions(questions, Date.now()) : coreFirst(questions);
  }
}
