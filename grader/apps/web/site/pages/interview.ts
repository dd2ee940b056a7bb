import { describeCounts } from '../../../../learning/report/views/review-texts.ts';
import { planDrill } from '../../../../learning/study/drill-queue.ts';
import type { GlossaryNames } from '../../../../learning/study/search/search-entry.ts';
import { describeWeakestTopics } from '../../../../learning/study/weakest-topics.ts';
import { plural } from '../../../../base/text/grammar.ts';
import { html } from '../../viewer/elements.ts';
import { fetchJson } from '../assets.ts';
import { GLOSSARY_NAMES_ASSET } from '../search/search-data.ts';
import { createStorageNotice } from '../storage/storage-status.ts';
import { keepInUrl, notice, startPage, unknownTaskNotice, viewSwitch } from '../study/app-page.ts';
import { DrillPanel, type ReviewStore } from '../study/drill-panel.ts';
import { historyOf, loadQuestions, type SiteQuestion } from '../study/load-questions.ts';
import { QuestionFilter } from '../study/question-filter.ts';
import { renderBestCards, renderQuestionList } from '../study/question-list.ts';

const VIEWS = [
  ['', 'Practise'],
  ['all', 'Browse all'],
] as const;

startPage(async ({ app, tasks, workspace, query }) => {
  const [questions, glossary] = await Promise.all([loadQuestions(), fetchJson<GlossaryNames>(GLOSSARY_NAMES_ASSET)]);
  if (questions.length === 0) return app.replaceChildren(notice('This workbook has no interview questions.'));
  const store: ReviewStore = {
    history: () => historyOf(workspace),
    save: ({ lesson, slug }, review) => workspace.saveReview(lesson.id, slug, review),
    weakestTopics: () => describeWeakestTopics(questions, historyOf(workspace)),
  };
  const counts = html('p', { class: 'question-counts aside', role: 'status' });
  const content = html('div');
  const filter = new QuestionFilter(tasks, questions, glossary, query, show);
  let view = query.get('view') === 'all' ? 'all' : '';
  let chosen: readonly SiteQuestion[] = [];
  let drill: DrillPanel | undefined;

  function showCounts(): void {
    const total = plural(chosen.length, 'question');
    counts.textContent = chosen.length === 0 ? '' : `${total}: ${describeCounts(chosen, store.history(), new Date())}`;
  }

  function show(): void {
    const found = filter.select();
    chosen = typeof found === 'string' ? [] : found.questions;
    drill =
      view === '' && typeof found !== 'string'
        ? new DrillPanel(planDrill(found, store.history(), filter.drillOptions()), store)
        : undefined;
    if (typeof found === 'string') content.replaceChildren(notice(found));
    else if (!drill) content.replaceChildren(...renderQuestionList(chosen, store.history()));
    else content.replaceChildren(...(found.isGuess ? [renderBestCards(found.best)] : []), drill.element);
    showCounts();
  }

  const views = viewSwitch('View', VIEWS, view, (value) => {
    view = value;
    keepInUrl('view', value);
    show();
  });
  const name = query.get('task');
  app.replaceChildren(
    ...(name === null || filter.hasLesson ? [] : [unknownTaskNotice(name)]),
    createStorageNotice(workspace),
    filter.element,
    html('div', { class: 'question-views' }, [views, counts]),
    content,
  );
  show();
  workspace.subscribe(({ kind }) => kind === 'records' && showCounts());
  document.addEventListener('keydown', (event) => {
    if (isShortcut(event) && drill?.press(event.key === ' ' ? 'Space' : event.key.replace(/^U$/, 'u')))
      event.preventDefault();
  });
});

/** A focused control keeps the keys that it uses itself. */
function isShortcut({ key, target, repeat, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
  const controls = /^\w$/.test(key) ? 'input[type=search], select' : 'input, select, a, button';
  return !(repeat || ctrlKey || metaKey || altKey || (target instanceof Element && target.matches(controls)));
}
