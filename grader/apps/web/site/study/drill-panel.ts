import { describeAnswers, describeReason, formatTimeUntil } from '../../../../learning/report/views/review-texts.ts';
import { DrillQueue, NEW_QUESTIONS_MAX, type DrillPlan } from '../../../../learning/study/drill-queue.ts';
import { createFsrsScheduler } from '../../../../learning/study/fsrs-schedule.ts';
import type { StudyHistory } from '../../../../learning/study/history.ts';
import { lessonTitle, type Lesson } from '../../../../learning/study/lesson.ts';
import { grades, reviewsByGrade, type Grade, type Review } from '../../../../learning/study/review.ts';
import { plural } from '../../../../base/text/grammar.ts';
import { TEXT } from '../../../../learning/report/views/shared-texts.ts';
import { html } from '../../viewer/elements.ts';
import { taskPageUrl } from '../assets.ts';
import { button, link, pageUrl, recordUrl } from './app-page.ts';
import { withMarkup, type SiteQuestion } from './load-questions.ts';
import { ignoreRepeatedInput } from './repeat-guard.ts';

const schedule = createFsrsScheduler();

export interface ReviewStore {
  readonly history: () => StudyHistory;
  /** Without a review, the question becomes new again. */
  readonly save: (question: SiteQuestion, review: Review | undefined) => void;
  readonly weakestTopics: () => string | null;
}

interface UndoableRating {
  readonly question: SiteQuestion;
  readonly grade: Grade;
  readonly before: Review | undefined;
  readonly after: Review;
}

/** Runs a drill: shows a question, then its answer, and asks for a rating. */
export class DrillPanel {
  readonly element = html('section', { 'class': 'drill', 'aria-label': 'Practice' });
  readonly #questions: readonly SiteQuestion[];
  readonly #store: ReviewStore;
  #queue: DrillQueue<SiteQuestion>;
  /** The ratings of `#queue`, oldest first. */
  #ratings: UndoableRating[] = [];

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
    return question ? this.#showQuestion(question).heading : this.#showSummary();
  }

  #moveTo(target: HTMLElement): void {
    ignoreRepeatedInput();
    target.focus({ preventScroll: true });
    this.element.scrollIntoView({ block: 'nearest' });
  }

  #showQuestion(question: SiteQuestion): { readonly heading: HTMLElement; readonly prompt: HTMLElement } {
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
      ...this.#renderUndo(),
      html('p', { class: 'drill-state eyebrow' }, [
        html('span', {}, lessonTitle(question.lesson)),
        html('span', {}, `${question.isCore ? 'Core · ' : ''}${state} · ${this.#queue.summary(new Date()).left} to go`),
      ]),
      ...(reason ? [html('p', { class: 'forward-reason' }, describeReason(reason))] : []),
      heading,
      prompt,
    );
    return { heading, prompt };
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
    // The store also has the ratings of other tabs.
    const before = this.#store.history().reviewOf(question);
    const after = schedule(before, grade, new Date());
    this.#queue.record(question, { grade, review: after });
    this.#ratings.push({ question, grade, before, after });
    this.#store.save(question, after);
    this.#moveTo(this.#showNext());
  }

  #renderUndo(): readonly HTMLElement[] {
    const last = this.#ratings.at(-1);
    if (!last) return [];
    const undo = button([html('kbd', { 'aria-hidden': 'true' }, 'U'), 'Undo'], () => this.#undo(last));
    undo.setAttribute('aria-keyshortcuts', 'u');
    return [
      html('p', { class: 'drill-undo aside' }, [
        html('span', {}, `You rated the last question “${last.grade}”.`),
        undo,
      ]),
    ];
  }

  /** Takes the last rating back, and offers the ratings of its question again. */
  #undo({ question, before, after }: UndoableRating): void {
    this.#ratings.pop();
    this.#queue.undo();
    // Another tab may have rated the question since.
    if (this.#store.history().reviewOf(question)?.asked === after.asked) this.#store.save(question, before);
    this.#showAnswer(question, this.#showQuestion(question).prompt);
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
      this.#ratings = [];
      this.#moveTo(this.#showNext());
    };
    this.element.replaceChildren(
      ...this.#renderUndo(),
      heading,
      html('p', {}, sentences.filter(Boolean).join(' ')),
      ...(weakestTopics === null ? [] : [html('p', {}, weakestTopics)]),
      html('p', {}, link(TEXT.seeRecord, recordUrl())),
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
