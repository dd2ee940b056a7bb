import { describeReason, describeState } from '../../../../learning/report/views/review-texts.ts';
import { forwardReason, type StudyHistory } from '../../../../learning/study/history.ts';
import { groupByLesson, lessonTitle } from '../../../../learning/study/lesson.ts';
import { html } from '../../viewer/elements.ts';
import { withMarkup, type SiteQuestion } from './load-questions.ts';

/** Lists the questions by lesson with their due times. Each opens to show its answer. */
export function renderQuestionList(questions: readonly SiteQuestion[], history: StudyHistory): readonly HTMLElement[] {
  const now = new Date();
  const renderEntry = (question: SiteQuestion): HTMLElement => {
    const state = describeState(question, history, now);
    const reason = forwardReason(question, history);
    return html('details', {}, [
      html('summary', {}, [
        html('span', {}, [
          withMarkup(html('span'), question.questionHtml),
          ...(question.isCore ? [' ', html('span', { class: 'note' }, 'core')] : []),
          ...(reason ? [' ', html('span', { class: 'forward-reason' }, describeReason(reason))] : []),
        ]),
        html('span', { class: state === 'due' ? 'note is-due' : 'note' }, state),
      ]),
      withMarkup(html('div', { class: 'prose' }), question.answerHtml),
    ]);
  };
  return groupByLesson(questions).map(({ lesson, members }) =>
    html('section', { class: 'question-group' }, [html('h2', {}, lessonTitle(lesson)), ...members.map(renderEntry)]),
  );
}

/** Names the cards that a question in free words has found. Each links to a drill of its own. */
export function renderBestCards(cards: readonly SiteQuestion[]): HTMLElement {
  const items = cards.map(({ slug, questionHtml }) =>
    html('li', {}, [withMarkup(html('a', { href: `?search=${encodeURIComponent(slug)}` }), questionHtml)]),
  );
  return html('div', { class: 'best-cards' }, [
    html(
      'p',
      { class: 'aside' },
      'The cards that match best. The search at the top of the page also covers the glossary and the comparisons.',
    ),
    html('ol', {}, items),
  ]);
}
