import { createCitationFilter } from '../../../../teaching/handout/withheld-names.ts';
import { readAllQuestions, type Question } from '../../../../learning/study/questions.ts';
import type { SiteSource } from './site-source.ts';

/** Reads the interview questions as the site publishes them. */
export async function readSiteQuestions({ workbook, tasks, withheldNames }: SiteSource): Promise<readonly Question[]> {
  const withoutCitations = createCitationFilter(withheldNames);
  return (await readAllQuestions(workbook, tasks)).map((card) => ({
    ...card,
    question: withoutCitations(card.question),
    answer: withoutCitations(card.answer),
  }));
}
