import { createParser } from '../../../../base/markdown/markdown.ts';
import { designsIn, designText } from '../../../../grading/workbook/solutions.ts';
import { readAllQuestions, type Question } from '../../../../learning/study/questions.ts';
import { checkpointSources } from '../../../../teaching/authoring/checkpoints/checkpoint-sources.ts';
import { createCitationFilter } from '../../../../teaching/handout/withheld-names.ts';
import {
  checkpointsAsset,
  QUESTIONS_ASSET,
  solutionsAsset,
  type Design,
  type RenderedQuestion,
} from '../../site/study/study-data.ts';
import { renderMarkdown } from '../markdown/render-markdown.ts';
import { resolveLink, sitePathsByFile } from './read-documents.ts';
import type { SiteFiles, SiteSource } from './site-source.ts';

export async function interviewAsset(source: SiteSource): Promise<SiteFiles> {
  const [questions, paths] = await Promise.all([readSiteQuestions(source), sitePathsByFile(source)]);
  const parser = createParser();
  const render = ({ question, answer, ...fields }: Question): RenderedQuestion => {
    const file = `${fields.lesson.folder}/interview.md`;
    const { html } = renderMarkdown(answer, {
      resolveLink: (target) => resolveLink(target, file, new Map([...paths, [file, 'interview/']])),
      puzzleLink: () => null,
      terminalNote: '',
    });
    return { ...fields, questionHtml: parser.renderInline(question), answerHtml: html };
  };
  return { [QUESTIONS_ASSET]: JSON.stringify(questions.map(render)) };
}

/** Builds each task's files, or none if the site withholds the solutions. */
export async function solutionAssets({
  workbook,
  tasks,
  hasSolutions,
  omitsWalkthroughs,
}: SiteSource): Promise<SiteFiles> {
  const files = (hasSolutions ? tasks : []).map(async (task): Promise<[string, string][]> => {
    const { id } = task;
    const designs = [...(designsIn(workbook, id) ?? [])].map(([name, file]): Design => ({
      name,
      text: designText(workbook, file) ?? '',
    }));
    const checkpoints = omitsWalkthroughs ? [] : await checkpointSources(workbook, task);
    return [
      [solutionsAsset(id), JSON.stringify(designs)],
      [checkpointsAsset(id), JSON.stringify(checkpoints)],
    ];
  });
  return Object.fromEntries((await Promise.all(files)).flat());
}

/** Reads the interview questions as the site publishes them. */
export async function readSiteQuestions({ workbook, tasks, withheldNames }: SiteSource): Promise<readonly Question[]> {
  const withoutCitations = createCitationFilter(withheldNames);
  return (await readAllQuestions(workbook, tasks)).map((card) => ({
    ...card,
    question: withoutCitations(card.question),
    answer: withoutCitations(card.answer),
  }));
}
