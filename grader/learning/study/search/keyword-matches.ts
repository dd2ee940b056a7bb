import type { Expansion, Keyword } from './parse-query.ts';
import type { PhraseIndex } from './phrase-index.ts';
import type { SearchEntry } from './search-entry.ts';
import { isComparing, isVague } from './terms.ts';

export const EXPANSION_WEIGHTS: Readonly<Record<Expansion['kind'], number>> = {
  word: 1,
  synonym: 0.7,
  completion: 0.5,
};
const VAGUE_WEIGHT = 0.4;

export interface Match extends Expansion {
  readonly score: number;
}

/** Where the book has one keyword of a query. */
export interface KeywordMatches {
  readonly keyword: Keyword;
  readonly importance: number;
  /** How many entries have the word itself. */
  readonly literalCount: number;
  readonly byEntry: ReadonlyMap<SearchEntry, readonly Match[]>;
}

export function matchKeyword(keyword: Keyword, index: PhraseIndex): KeywordMatches {
  const { term, weight: keywordWeight, expansions } = keyword;
  const rarity = index.rarityOfTerm(term);
  const singleWords = expansions.filter(({ span }) => span === 1);
  const sharedRarity = index.rarityOf(
    new Set(singleWords.flatMap(({ phrase }) => [...index.find(phrase).keys()])).size,
  );
  const byEntry = new Map<SearchEntry, readonly Match[]>();
  for (const expansion of expansions) {
    const found = index.find(expansion.phrase);
    // Neither a rare synonym nor a rare word for a common thing, such as “computer”, may outweigh the other keywords.
    const rarityMax = expansion.span === 1 ? (Math.min(rarity, index.rarityOf(found.size)) + sharedRarity) / 2 : rarity;
    const cappedRarity = Math.min(rarityMax, index.rarityOf(found.size) / Math.sqrt(expansion.span));
    const weight = keywordWeight * EXPANSION_WEIGHTS[expansion.kind] * cappedRarity * weightOf(expansion.phrase);
    for (const [entry, strength] of found)
      byEntry.set(entry, [...(byEntry.get(entry) ?? []), { score: weight * strength, ...expansion }]);
  }
  return {
    keyword,
    importance: keywordWeight * ((rarity + sharedRarity) / 2) * weightOf([term]),
    literalCount: index.find([term]).size,
    byEntry,
  };
}

export function weightOf(phrase: readonly string[]): number {
  return phrase.every((term) => isVague(term) || isComparing(term)) ? VAGUE_WEIGHT : 1;
}
