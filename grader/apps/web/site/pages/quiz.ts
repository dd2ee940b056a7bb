import { h, render } from 'preact';
import { chooseSeed, familiarTopics, FRESH_SEED_LIMIT } from '../../../../learning/study/quiz/choose-seed.ts';
import { PROTOCOL_WORDS, TOPIC_NAMES, TOPICS } from '../../../../learning/study/quiz/quiz-topics.ts';
import { createQuiz } from '../../../../learning/study/quiz/quiz.ts';
import { UsageError } from '../../../../base/usage-error.ts';
import type { CodeChange } from '../../../../grading/workbook/code-change.ts';
import { html } from '../../viewer/elements.ts';
import { fetchPackedJson } from '../assets.ts';
import { CODE_CHANGES_ASSET } from '../play/play-data.ts';
import { readQuizRequest } from '../quiz/quiz-address.ts';
import { QuizView } from '../quiz/quiz-view.tsx';
import { createStorageNotice } from '../storage/storage-status.ts';
import { keepInUrl, labelledSelect, link, notice, pageUrl, startPage } from '../study/app-page.ts';
import { ignoreRepeatedInput } from '../study/repeat-guard.ts';

startPage(async (page) => {
  const changes = await fetchPackedJson<readonly CodeChange[]>(CODE_CHANGES_ASSET);
  const content = html('div');

  /** Shows the quiz that the address names. */
  function show(): void {
    const query = new URLSearchParams(location.search);
    const request = readQuizRequest(query);
    const learner = { progress: page.workspace.progress(), practice: page.workspace.practice() };
    const seed = request.seed ?? chooseSeed(request, changes, learner, Math.floor(Math.random() * FRESH_SEED_LIMIT));
    const quiz = createQuiz({ ...request, seed }, changes);
    if (!query.has('seed')) keepInUrl('seed', String(quiz.seed));
    const onNewQuiz = (): void => {
      ignoreRepeatedInput();
      startOver();
      content.querySelector('h2')?.focus();
    };
    render(null, content);
    render(h(QuizView, { page, quiz, changes, onNewQuiz }), content);
  }

  function startOver(): void {
    keepInUrl('seed', '');
    show();
  }

  // An address with a seed but no topic means all topics.
  const isPersonal = !page.query.has('topic') && !page.query.has('seed');
  const chosen = isPersonal ? familiarTopics(page.workspace.progress()).join(' ') : (page.query.get('topic') ?? '');
  if (isPersonal) keepInUrl('topic', chosen);
  const offered = TOPIC_NAMES.filter((name) => name !== 'changes' || changes.length > 0);
  const options = new Map([
    ['', 'All topics'],
    ...Object.keys(PROTOCOL_WORDS).map((name) => [name.toLowerCase(), name] as const),
    ...offered.map((name) => [TOPICS[name].words[0], TOPICS[name].title] as const),
  ]);
  if (!options.has(chosen)) options.set(chosen, chosen.split(/[\s,]+/).join(', '));
  const select = labelledSelect('Topic', [...options], chosen, (topic) => {
    keepInUrl('topic', topic);
    startOver();
  });
  page.app.replaceChildren(createStorageNotice(page.workspace), select, content);
  try {
    show();
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    page.app.replaceChildren(notice(error.message, [link('Start a new quiz', pageUrl('quiz'))]));
  }
});
