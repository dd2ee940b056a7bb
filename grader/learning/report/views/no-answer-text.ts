import type { SearchHit } from '../../study/search/create-search.ts';

/** Says why a search has no answer. Returns null if it has one, or if the query is only misspelt or has no subject. */
export function noAnswerText(first: SearchHit<unknown> | undefined, unknownWords: readonly string[]): string | null {
  if (unknownWords.length > 0) {
    const words = new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(unknownWords.map((word) => `“${word}”`));
    return `No answer was found: no page of the workbook mentions ${words}.`;
  }
  if (first === undefined || first.isAnswer || first.coverage === 0) return null;
  return 'No entry matches the whole question, so the workbook may have no answer.';
}
