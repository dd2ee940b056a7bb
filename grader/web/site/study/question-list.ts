import { describeReview } from '../../../report/views/review-texts.ts';
import { isDue, type ReviewLookup } from '../../../study/next-question.ts';
import { taskTitle } from '../../../workbook/task-title.ts';
import { html } from '../../viewer/elements.ts';
import { withMarkup, type SiteQuestion } from './load-questions.ts';

/** Lists the questions by task with their due times. Each opens to show its answer. */
export function renderQuestionList(questions: readonly SiteQuestion[], reviewOf: ReviewLookup): readonly HTMLElement[] {
  const now = new Date();
  const renderEntry = (question: SiteQuestion): HTMLElement => {
    const review = reviewOf(question);
    return html('details', {}, [
      html('summary', {}, [
        withMarkup(html('span'), question.questionHtml),
        html('span', { class: isDue(review, now) ? 'note is-due' : 'note' }, describeReview(review, now)),
      ]),
      withMarkup(html('div', { class: 'prose' }), question.answerHtml),
    ]);
  };
  return [...new Set(questions.map(({ task }) => task))].map((task) =>
    html('section', { class: 'question-group' }, [
      html('h2', {}, taskTitle(task)),
      ...questions.filter((one) => one.task === task).map(renderEntry),
    ]),
  );
}
