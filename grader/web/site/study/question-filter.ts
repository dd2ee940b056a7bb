import type { Task } from '../../../results/model.ts';
import { shuffleQuestions } from '../../../study/next-question.ts';
import { isAbout } from '../../../study/topics.ts';
import { mentions, wordsOf } from '../../../study/words.ts';
import { taskTitle } from '../../../workbook/task-title.ts';
import { html } from '../../viewer/elements.ts';
import { findTask, keepInUrl, labelledSelect } from './app-page.ts';
import type { SiteQuestion } from './load-questions.ts';

/** The controls that choose the questions. They keep their values in the URL. */
export class QuestionFilter {
  readonly element: HTMLElement;
  readonly #tasks: readonly Task[];
  readonly #search = html('input', { type: 'search', id: 'search', placeholder: 'quorum' });
  readonly #shuffle = html('input', { type: 'checkbox', id: 'shuffle' });
  #task: Task | undefined;

  constructor(tasks: readonly Task[], query: URLSearchParams, onChange: () => void) {
    this.#tasks = tasks;
    this.#task = findTask(tasks, query.get('task'));
    this.#search.value = query.get('search') ?? '';
    this.#shuffle.checked = query.has('shuffle');
    const change = (name: string, value: string): void => {
      keepInUrl(name, value);
      onChange();
    };
    this.#search.addEventListener('input', () => change('search', this.topic));
    this.#shuffle.addEventListener('change', () => change('shuffle', this.#shuffle.checked ? 'yes' : ''));
    const options = tasks.map((task) => [task.id, taskTitle(task)] as const);
    this.element = html('div', { class: 'question-filter' }, [
      labelledSelect('Task', [['', 'All tasks'], ...options], this.#task?.id ?? '', (id) => {
        this.#task = findTask(this.#tasks, id);
        change('task', id);
      }),
      html('div', { class: 'field' }, [html('label', { for: 'search' }, 'Search'), this.#search]),
      html('div', { class: 'field' }, [this.#shuffle, html('label', { for: 'shuffle' }, 'Random order')]),
    ]);
  }

  get topic(): string {
    return this.#search.value.trim();
  }

  get hasTask(): boolean {
    return this.#task !== undefined;
  }

  select(questions: readonly SiteQuestion[]): readonly SiteQuestion[] {
    const { topic } = this;
    return questions.filter(
      (one) =>
        (!this.#task || one.task === this.#task) &&
        (topic === '' || isAbout(one, topic) || mentions(one.answer, wordsOf(topic))),
    );
  }

  order(questions: readonly SiteQuestion[]): readonly SiteQuestion[] {
    return this.#shuffle.checked ? shuffleQuestions(questions, Date.now()) : questions;
  }
}
