import type { StudyHistory } from '../../../../learning/study/history.ts';
import type { Question } from '../../../../learning/study/questions.ts';
import { describeWeakestTopics } from '../../../../learning/study/weakest-topics.ts';
import { html } from '../../viewer/elements.ts';
import { fetchJson } from '../assets.ts';
import type { Workspace } from '../storage/workspace.ts';
import { QUESTIONS_ASSET, type RenderedQuestion } from './study-data.ts';

/** Its `question` and `answer` are plain text, for searching. */
export type SiteQuestion = Question & Pick<RenderedQuestion, 'questionHtml' | 'answerHtml'>;

let loaded: Promise<readonly SiteQuestion[]> | undefined;

export function loadQuestions(): Promise<readonly SiteQuestion[]> {
  return (loaded ??= fetchQuestions());
}

async function fetchQuestions(): Promise<readonly SiteQuestion[]> {
  const rendered = await fetchJson<readonly RenderedQuestion[]>(QUESTIONS_ASSET);
  const textOf = (markup: string): string => withMarkup(html('template'), markup).content.textContent;
  return rendered.map((one) => ({ ...one, question: textOf(one.questionHtml), answer: textOf(one.answerHtml) }));
}

/** Only for the workbook's own HTML, and the output of its templates. */
export function withMarkup<E extends Element>(element: E, markup: string): E {
  element.innerHTML = markup;
  return element;
}

export function historyOf(workspace: Workspace): StudyHistory {
  return { reviewOf: ({ lesson, slug }) => workspace.reviewOf(lesson.id, slug), practice: workspace.practice() };
}

/** Returns a sentence that names the learner's weakest topics; null if there are none or the questions can't be loaded. */
export async function loadWeakestTopics(workspace: Workspace): Promise<string | null> {
  return describeWeakestTopics(await loadQuestions().catch(() => []), historyOf(workspace));
}
