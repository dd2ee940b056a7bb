import { describeAnswers, describeReason, formatTimeUntil } from '../../../../learning/report/views/review-texts.ts';
import {
  DrillQueue,
  NEW_QUESTIONS_MAX,
  type RatedAnswer,
  type DrillPlan,
} from '../../../../learning/study/drill-queue.ts';
import { createFsrsScheduler } from '../../../../learning/study/fsrs-schedule.ts';
import type { StudyHistory } from '../../../../learning/study/history.ts';
import { lessonTitle, type Lesson } from '../../../../learning/study/lesson.ts';
import { grades, reviewsByGrade, type Grade } from '../../../../learning/study/review.ts';
import { plural } from '../../../../base/text/grammar.ts';
import { TEXT } from '../../../../learning/report/views/shared-texts.ts';
import { html } from '../../viewer/elements.ts';
import { taskPageUrl } from '../assets.ts';
import { button, link, pageUrl } from './app-page.ts';
import { withMarkup, type SiteQuestion } from './load-questions.ts';

const schedule = createFsrsScheduler();

export interface ReviewStore {
  readonly history: () => StudyHistory;
  readonly save: (question: SiteQuestion, answer: RatedAnswer) => void;
  readonly weakestTopics: () => string | null;
}

/** Runs a drill: shows a question, then its answer, and asks for a rating. */
export class DrillPanel {
  readonly element = html('section', { 'class': 'drill', 'aria-label': 'Practice' });
  readonly #questions: readonly SiteQuestion[];
  readonly #store: ReviewStore;
  #queue: DrillQueue<SiteQuestion>;

  constructor(plan: DrillPlan<SiteQuestion>, store: ReviewStore) {
    this.#questions = plan.questions;
    this.#store = store;
    this.#queue = new DrillQueue(plan, store.history());
    this.#showNext();
  }

  /** Clicks the button that has this keyboard shortcut. Returns whether there is one. */
  press(key: string): boolean {
    const target = [...this.element.querySelectorAll('button')].find((one) =>
      one.getAttribute('aria-keyshortcuts')?.split(' ').includes(key),
    );
    target?.click();
    return target !== undefined;
  }

  /** Returns the new heading. */
  #showNext(): HTMLElement {
    const question = this.#queue.next(new Date());
    return question ? this.#showQuestion(question) : this.#showSummary();
  }

  #moveTo(target: HTMLElement): void {
    target.focus({ preventScroll: true });
    this.element.scrollIntoView({ block: 'nearest' });
  }

  #showQuestion(question: SiteQuestion): HTMLElement {
    const review = this.#queue.reviewOf(question);
    const reason = this.#queue.reasonOf(question);
    const state = review ? `Asked ${plural(review.times, 'time')} before` : 'New';
    const heading = withMarkup(html('h2', { tabindex: -1 }), question.questionHtml);
    const reveal = button('Show the answer', () => this.#showAnswer(question, prompt), 'primary');
    reveal.setAttribute('aria-keyshortcuts', 'Space Enter');
    const prompt = html('div', { class: 'drill-prompt' }, [
      html('p', { class: 'aside' }, 'Answer aloud first. Then compare with the model answer, and rate your own.'),
      reveal,
    ]);
    this.element.replaceChildren(
      html('p', { class: 'drill-state eyebrow' }, [
        html('span', {}, lessonTitle(question.lesson)),
        html('span', {}, `${question.isCore ? 'Core · ' : ''}${state} · ${this.#queue.summary(new Date()).left} to go`),
      ]),
      ...(reason ? [html('p', { class: 'forward-reason' }, describeReason(reason))] : []),
      heading,
      prompt,
    );
    return heading;
  }

  #showAnswer(question: SiteQuestion, prompt: HTMLElement): void {
    const now = new Date();
    const reviews = reviewsByGrade(schedule, this.#queue.reviewOf(question), now);
    const answer = withMarkup(html('div', { class: 'prose', tabindex: -1 }), question.answerHtml);
    const buttons = grades.map((grade, i) => {
      const content = [
        html('span', { class: 'grade-name' }, [html('kbd', { 'aria-hidden': 'true' }, String(i + 1)), grade]),
        ' ',
        html('span', { class: 'aside' }, formatTimeUntil(new Date(reviews[grade].due), now)),
      ];
      const element = button(content, () => this.#rate(question, grade));
      element.setAttribute('aria-keyshortcuts', String(i + 1));
      return element;
    });
    prompt.replaceWith(
      answer,
      html('p', { class: 'aside' }, ['Lesson: ', link(question.lesson.title, lessonUrl(question.lesson))]),
      html('div', { 'class': 'grades', 'role': 'group', 'aria-labelledby': 'how' }, [
        html('p', { id: 'how', class: 'aside' }, `${TEXT.howDidItGo} The question returns in:`),
        ...buttons,
      ]),
    );
    this.#moveTo(answer);
  }

  #rate(question: SiteQuestion, grade: Grade): void {
    const review = schedule(this.#queue.reviewOf(question), grade, new Date());
    this.#queue.record(question, { grade, review });
    this.#store.save(question, { grade, review });
    this.#moveTo(this.#showNext());
  }

  #showSummary(): HTMLElement {
    const now = new Date();
    const { answers, deferred, next } = this.#queue.summary(now);
    const heading = html('h2', { tabindex: -1 }, answers.length > 0 ? TEXT.drillFinished : 'Nothing is due');
    const sentences = [
      answers.length > 0 && describeAnswers(answers),
      next && `The next question is due in ${formatTimeUntil(next, now)}.`,
      deferred > 0
        ? `New questions left for another day: ${deferred}.`
        : `To practise anyway, choose “${TEXT.askAll}”.`,
    ];
    const weakestTopics = this.#store.weakestTopics();
    const restart = (): void => {
      this.#queue = new DrillQueue({ questions: this.#questions }, this.#store.history());
      this.#moveTo(this.#showNext());
    };
    this.element.replaceChildren(
      heading,
      html('p', {}, sentences.filter(Boolean).join(' ')),
      ...(weakestTopics === null ? [] : [html('p', {}, weakestTopics)]),
      ...(deferred > 0
        ? [button(`Practise ${Math.min(deferred, NEW_QUESTIONS_MAX)} more now`, restart, 'primary')]
        : []),
    );
    return heading;
  }
}

function lessonUrl({ id, taskLabel }: Lesson): URL {
  return taskLabel === null ? pageUrl(id) : taskPageUrl(id);
}
