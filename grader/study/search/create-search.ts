import { sum } from '../../support/sum.ts';
import { keyOf, wordsOf } from '../words.ts';
import { parseQuery, type Keyword, type Expansion } from './parse-query.ts';
import { PhraseIndex } from './phrase-index.ts';
import type { GlossaryNames, SearchEntry } from './search-entry.ts';
import { listSynonyms } from './synonyms.ts';
import { isVague, termsOf } from './terms.ts';

export interface SearchHit<Entry> {
  readonly entry: Entry;
  readonly score: number;
  /** The entry's terms that matched. */
  readonly terms: readonly string[];
  /** The share of the query that the entry matches, from 0 to 1. Rare words count more, and misspelt ones never match. */
  readonly coverage: number;
  /** Whether the entry has a form or completion of every keyword, without the help of synonyms. */
  readonly hasAllWords: boolean;
}

/** Takes a name, some words or a whole question. Returns the entries that match any keyword, best first. */
export type Search<Entry> = (query: string) => readonly SearchHit<Entry>[];

const EXPANSION_WEIGHTS: Readonly<Record<Expansion['kind'], number>> = {
  word: 1,
  correction: 0.8,
  synonym: 0.8,
  completion: 0.5,
};
const VAGUE_WEIGHT = 0.4;
/** For two neighbouring keywords that are close in the entry too. */
const PAIR_WEIGHT = 0.3;
/** For a title that says no more than the query. */
const TITLE_BONUS = 0.4;
/** The start of a title names its entry only if it has this many words. */
const TITLE_START_WORDS_MIN = 5;
const LEVEL_WEIGHTS = { overview: 1.15, detail: 0.8 };

interface Match extends Expansion {
  readonly score: number;
}

interface KeywordMatches {
  readonly importance: number;
  readonly byEntry: ReadonlyMap<SearchEntry, readonly Match[]>;
}

export function createSearch<Entry extends SearchEntry>(
  entries: readonly Entry[],
  glossary: GlossaryNames = [],
): Search<Entry> {
  const index = new PhraseIndex(entries);
  const synonyms = listSynonyms(glossary);
  return (query) => {
    const keywords = parseQuery(query, index, synonyms);
    const matches = keywords.map((keyword) => matchKeyword(keyword, index));
    const pairScores = scorePairs(keywords, index);
    const nameRankOf = createNameRanking(query, keywords);
    return entries
      .filter((entry) => matches.some(({ byEntry }) => byEntry.has(entry)))
      .map((entry) => ({ hit: hitOf(entry, matches, pairScores.get(entry)), rank: nameRankOf(entry) }))
      .sort((a, b) => a.rank - b.rank || b.hit.score - a.hit.score)
      .map(({ hit }) => hit);
  };
}

function matchKeyword({ term, expansions }: Keyword, index: PhraseIndex): KeywordMatches {
  const rarity = index.rarityOf(index.find([term]).size);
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
    const weight = EXPANSION_WEIGHTS[expansion.kind] * cappedRarity * weightOf(expansion.phrase);
    for (const [entry, strength] of found)
      byEntry.set(entry, [...(byEntry.get(entry) ?? []), { score: weight * strength, ...expansion }]);
  }
  return { importance: ((rarity + sharedRarity) / 2) * weightOf([term]), byEntry };
}

function weightOf(phrase: readonly string[]): number {
  return phrase.every(isVague) ? VAGUE_WEIGHT : 1;
}

function scorePairs(keywords: readonly Keyword[], index: PhraseIndex): ReadonlyMap<SearchEntry, number> {
  const termSets = keywords.map(
    ({ expansions }) =>
      new Set(expansions.flatMap(({ phrase, span }) => (phrase.length === 1 && span === 1 ? phrase : []))),
  );
  const scores = new Map<SearchEntry, number>();
  for (const [i, terms] of termSets.entries()) {
    const found = index.findNear(terms, termSets[i + 1] ?? new Set());
    const weight = PAIR_WEIGHT * index.rarityOf(found.size);
    for (const [entry, strength] of found) scores.set(entry, (scores.get(entry) ?? 0) + weight * strength);
  }
  return scores;
}

function hitOf<Entry extends SearchEntry>(
  entry: Entry,
  allMatches: readonly KeywordMatches[],
  pairScore = 0,
): SearchHit<Entry> {
  const keywords = allMatches.map(({ importance, byEntry }) => ({ importance, matches: byEntry.get(entry) ?? [] }));
  const terms = keywords.flatMap(({ matches }) => matches.flatMap(({ phrase }) => phrase));
  const covered = keywords.filter(({ matches }) => matches.some(({ kind }) => kind !== 'correction'));
  const coverage = sum(covered.map(({ importance }) => importance)) / sum(keywords.map(({ importance }) => importance));
  const wordScore = sum(keywords.map(({ matches }) => Math.max(0, ...matches.map(({ score }) => score))));
  const title = termsOf(entry.title);
  const titleShare = title.filter((term) => terms.includes(term)).length / (title.length + 1);
  const weight = (1 + coverage) * (1 + TITLE_BONUS * titleShare) * (entry.level ? LEVEL_WEIGHTS[entry.level] : 1);
  return {
    entry,
    score: (wordScore + pairScore) * weight,
    terms,
    coverage,
    hasAllWords: keywords.every(({ matches }) => matches.some(({ kind }) => kind === 'word' || kind === 'completion')),
  };
}

/** Ranks the entries that the query names first, because a common word such as “term” gives its definition a low score. */
function createNameRanking(query: string, keywords: readonly Keyword[]): (entry: SearchEntry) => number {
  const key = keyOf(query);
  const isLong = wordsOf(query).length >= TITLE_START_WORDS_MIN;
  const subject = keywords
    .flatMap(({ term, expansions }) => expansions.find(({ kind }) => kind === 'correction')?.phrase ?? term)
    .join();
  return ({ title, names = [] }) => {
    const [keys, subjects] = [names.map(keyOf), names.map((name) => termsOf(name).join())];
    const tiers = [
      keys[0] === key,
      keys.includes(key) && keyOf(title).includes(key),
      keys.includes(key),
      keyOf(title) === key,
      isLong && keyOf(title).startsWith(key),
      subjects[0] === subject,
      subjects.includes(subject),
    ];
    return [...tiers, true].indexOf(true);
  };
}
