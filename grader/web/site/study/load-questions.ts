import type { Task } from '../../../results/model.ts';
import type { Question } from '../../../study/questions.ts';
import { html } from '../../viewer/elements.ts';
import { fetchJson } from '../assets.ts';
import { QUESTIONS_ASSET, type RenderedQuestion } from './study-data.ts';

/** Its `question` and `answer` are plain text, for searching. */
export type SiteQuestion = Question & Pick<RenderedQuestion, 'questionHtml' | 'answerHtml'>;

export async function loadQuestions(tasks: readonly Task[]): Promise<readonly SiteQuestion[]> {
  const rendered = await fetchJson<readonly RenderedQuestion[]>(QUESTIONS_ASSET);
  const textOf = (markup: string): string => withMarkup(html('template'), markup).content.textContent;
  return tasks.flatMap((task) =>
    rendered
      .filter((one) => one.task === task.id)
      .map((one) => ({ ...one, task, question: textOf(one.questionHtml), answer: textOf(one.answerHtml) })),
  );
}

/** Only for the workbook's own HTML, which is rendered when the site is built. */
export function withMarkup<E extends Element>(element: E, markup: string): E {
  element.innerHTML = markup;
  return element;
}
