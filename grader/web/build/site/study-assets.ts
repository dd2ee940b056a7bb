import { readAllQuestions, type Question } from '../../../study/questions.ts';
import { createParser } from '../../../support/markdown.ts';
import { QUESTIONS_ASSET, solutionsAsset, type Design, type RenderedQuestion } from '../../site/study/study-data.ts';
import { designsIn, designText } from '../../../workbook/designs-in.ts';
import { resolveLink, sitePathsByFile } from './read-documents.ts';
import { renderMarkdown } from './render-markdown.ts';
import type { SiteFiles, SiteSource } from './site-source.ts';

export async function interviewAsset(source: SiteSource): Promise<SiteFiles> {
  const [questions, paths] = await Promise.all([
    readAllQuestions(source.workbook, source.tasks),
    sitePathsByFile(source),
  ]);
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

/** Builds one file for each task, or none if the site withholds the solutions. */
export function solutionAssets({ workbook, tasks, hasSolutions }: SiteSource): Promise<SiteFiles> {
  const files = (hasSolutions ? tasks : []).map(({ id }): [string, string] => {
    const designs = [...(designsIn(workbook, id) ?? [])].map(([name, file]): Design => ({
      name,
      text: designText(workbook, file) ?? '',
    }));
    return [solutionsAsset(id), JSON.stringify(designs)];
  });
  return Promise.resolve(Object.fromEntries(files));
}
